import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The handlers that add, renew and remove a browser's web push subscription on the «Уведомления» page.
struct ChooseDevices: Sendable {
    struct Fields: Inputs {
        let address = Input.secret("address", maximumLength: PushAddress.maximumLength)
        /// This and `secret` are in base64url.
        let key = Input.secret("key", maximumLength: 200)
        let secret = Input.secret("secret", maximumLength: 200)
    }

    struct RenewalFields: Inputs {
        let address = ChooseDevices.inputs.address
        let key = ChooseDevices.inputs.key
        let secret = ChooseDevices.inputs.secret
        /// The push endpoint that is being replaced; not every browser sends it.
        let previous = Input.secret("previous", maximumLength: PushAddress.maximumLength).optional
    }

    static let inputs = Fields()
    static let renewalInputs = RenewalFields()
    let database: Database
    let push: PushService?

    /// Stores the subscription that `subscribe.js` posts, and queues a test notification.
    func add(_ visit: Visit) async throws -> Answer {
        let device = try await subscription(visit)
        try await database.transaction { tx in
            try device.add(session: visit.viewer.sessionID, in: tx)
            // Whoever has asked sees at once that it works, at any hour.
            try PingQueue.add(
                [
                    Ping(
                        id: .v7(at: visit.now), personID: device.personID, channel: .push, deviceID: device.id, kind: .messages,
                        title: visit.tr("Zvonok"), text: visit.tr("News from school will look like this."), path: "/notifier/subscription",
                        expiresAt: visit.now.addingTimeInterval(3600))
                ], at: visit.now, in: tx)
        }
        return .seeOther("/notifier/subscription?saved=on")
    }

    /// Stores the subscription that `push.js` posts after the browser has replaced its previous one.
    func renew(_ visit: Visit) async throws -> Answer {
        let device = try await subscription(visit)
        let previous = try await visit.formReader().read(Self.renewalInputs.previous)
        let isKnown = try await database.transaction { try device.renew(previous, session: visit.viewer.sessionID, in: $0) }
        guard isKnown else { throw Problem(.conflict, "Notifications were not switched on in this browser") }
        return .seeOther("/notifier/subscription")
    }

    private func subscription(_ visit: Visit) async throws -> PushDevice {
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        guard let push, let address = PushAddress(reader[inputs.address] ?? "", among: push.hosts) else {
            throw Problem(.unprocessableContent, "The school cannot send notifications to this browser. Try another one")
        }
        guard let publicKey = Data(base64URL: reader[inputs.key] ?? ""), let secret = Data(base64URL: reader[inputs.secret] ?? ""),
            let keys = PushDevice.Keys(publicKey: publicKey, secret: secret)
        else { throw Problem.badRequest }
        return PushDevice(
            id: .v7(at: visit.now), personID: visit.viewer.personID, address: address.text, keys: keys,
            name: BrowserName(visit.head[.userAgent] ?? "").text, addedAt: visit.now)
    }

    func end(_ visit: Visit) async throws -> Answer {
        let device = try visit.uuid("device")
        let person = visit.viewer.personID
        let isEnded: Bool = try await database.transaction { try PushDevice.end(device, of: person, in: $0) }
        guard isEnded else { throw Problem.notFound }
        return .seeOther("/notifier/subscription?saved=off")
    }
}
