import Foundation
import Kernel

extension Encodable {
    /// Encodes the value as the JSON body of a message on `school.edge`.
    func edgeJSON() throws -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return Array(try encoder.encode(self))
    }
}

/// `device.<name>.status`: a sign of life, and the confirmation of a list.
struct GateStatus: Codable, Sendable, Equatable {
    /// The version of the list that the gate holds wholly; 0 asks for the whole list.
    var list: Int64?
    /// Whether the gate's fire input is active.
    var fire: Bool?
    /// A problem that the gate reports to the installer.
    var problem: String?
    /// From the bridge: the reader protocol that an IronLogic controller reported at start-up.
    var readerProtocol: String?
    /// From the bridge: the mode of a ZKTeco terminal that is not served.
    var deviceType: String?
    /// From a standalone bridge: a call that it refused. Such a status is no sign of life.
    var refusedCall: RefusedCall?
}

/// A call that the bridge has not let in.
struct RefusedCall: Codable, Sendable, Equatable {
    enum Reason: String, Codable, Sendable, CaseIterable {
        case wrongPassword, wrongAddress
        /// Reasons for which the calling device is not known.
        case noPassword, unknownCaller
    }

    let reason: Reason
    let address: String
    /// The last characters of the caller's name or serial number. The whole may be a secret, or another school's.
    var nameEnding = ""
    /// The whole name or serial number, by which the caller's school is guessed. It is never sent or stored.
    var name = ""

    private enum CodingKeys: String, CodingKey { case reason, address, nameEnding }
}

/// `device.<name>.question`: may this card pass here now?
struct GateQuestion: Codable, Sendable, Equatable {
    /// Chosen by the gate, and repeated in the answer.
    var id: String
    var card: String
    /// The notation of `card`, where it is not the device's usual one.
    var form: String?
    /// The direction of passage, written as in a reading.
    var direction: String?
}

/// `gate.<name>.answer`.
struct GateAnswer: Codable, Sendable, Equatable {
    var id: String
    var allow: Bool
    /// The reason for the decision, as a stable English code.
    var reason: String
    /// In Russian, for the gate's display. It names nobody.
    var text: String
}

/// `gate.<name>.list`: one part of a whole allow-list, or of what has changed in it.
///
/// A gate collects all parts with the same `version` and `since`, and then applies every `remove` before any `add`.
struct GateList: Codable, Sendable, Equatable {
    struct Entry: Codable, Sendable, Hashable {
        /// The card's number in the device's notation and byte order.
        var card: String
        /// The card's number at its school: small, and never another card's.
        var user: Int
        /// The last day on which it opens.
        var until: Day?
    }

    /// The list's version once this message is applied.
    var version: Int64
    /// The version that the changes apply to; nil for the whole list, which replaces all.
    var since: Int64?
    /// This part's number, counted from 1.
    var part = 1
    var parts = 1
    var add: [Entry] = []
    var remove: [Entry] = []
}

/// `gate.<name>.mode`.
struct GateMode: Codable, Sendable, Equatable {
    enum Mode: String, Codable, Sendable, CaseIterable {
        case normal
        /// Everybody passes.
        case fire
    }

    var mode: Mode
}
