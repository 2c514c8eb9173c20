import Foundation
import HTTPTypes

/// The two services of Sigur's web delegation.
struct SigurEndpoint {
    let bridge: Bridge
    let call: BridgeCall

    private struct Verdict: Encodable {
        let allow: Bool
        let message: String
    }

    /// `POST /sigur/decision`. Without an answer from Access the way out is open; for the way in an error leaves the decision to Sigur.
    func decision() async throws -> BridgeReply {
        let server = try await signIn()
        let asked = try await bridge.json(SigurServer.Decision.self, of: call, from: server.device, upTo: 16 << 10)
        let known = server.device(at: asked.accessPoint)
        let point = known ?? server.device
        let direction = SigurServer.direction(asked.direction, at: point)
        let card = asked.keyHex?.text ?? "?"
        let answer = await bridge.answer(card: card, form: nil, direction: direction, at: point, by: call.answerDeadline)
        if known == nil { await bridge.report(.unknownAccessPoint(asked.accessPoint?.number), of: server.device, at: call.now) }
        // What is known of the server's own device does not hold for another access point.
        let mayLeadOut = known?.direction ?? direction != .entered || direction == .left
        let verdict: Verdict
        if let answer, answer.allow || known != nil || direction != .left {
            verdict = Verdict(allow: answer.allow, message: answer.text)
        } else if mayLeadOut {
            verdict = Verdict(allow: true, message: "")
        } else {
            throw BridgeReply(.serviceUnavailable)
        }
        return BridgeReply(json: String(decoding: try JSONEncoder().encode(verdict), as: UTF8.self))
    }

    /// `POST /sigur/passages`.
    func passages() async throws -> BridgeReply {
        let server = try await signIn()
        let passages = try await bridge.json(SigurServer.Passages.self, of: call, from: server.device, upTo: 4 << 20)
        let batch = server.translate(passages)
        let deadline = CallDeadline(in: Bridge.patience)
        let unknown = batch.unknownPoints.prefix(5).map {
            EdgeMessage.status(GateStatus(problem: BridgeProblem.unknownAccessPoint($0).text))
        }
        for device in [server.device] + server.points {
            guard let translation = batch.translations[device.name] else { continue }
            try await bridge.publish(translation, with: device == server.device ? unknown : [], from: device, by: deadline)
        }
        return BridgeReply(json: #"{"confirmedLogId":\#(batch.confirmed)}"#)
    }

    private func signIn() async throws -> SigurServer {
        let (device, points) = try await bridge.signIn(call, as: .sigur)
        return SigurServer(device: device, points: points)
    }
}
