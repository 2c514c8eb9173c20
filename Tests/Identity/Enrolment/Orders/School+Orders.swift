import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Identity

/// The office of the tests' school, with its curator signed in.
struct Office: Sendable {
    let school: School
    let browser: Browser
    let id: UUID
    let today = SchoolZone.moscow.day(of: Date())

    var path: String { "/identity/schools/\(id.text)" }

    /// Sends the form of a new order; days are counted from today.
    func order(_ kind: OrderKind, _ pupil: String? = nil, on day: Int = 0, _ fields: [String: String]) async throws -> Browser.Seen {
        var fields = fields.merging(["kind": kind.rawValue, "effective": (today + day).iso, "signed": today.iso]) { own, _ in own }
        if let pupil { fields["pupil"] = try await school.id(pupil).text }
        if let name = fields["class"] { fields["class"] = try await school.classID(name).text }
        return try await browser.post("\(path)/orders/new", fields)
    }

    /// What the others were last told of a pupil's lines that stand: `leaving -3 114-у`.
    func lines(_ number: String) async throws -> [String] {
        let pupil = try await school.id(number)
        return try await told().filter { $0.personID == pupil && !$0.ended }
            .map { "\($0.kind.rawValue) \(today.days(until: $0.effectiveOn)) \($0.order?.number ?? "waits")" }
    }

    /// The newest state of every line in the outbox, by day.
    func told() async throws -> [PupilOrderChanged] {
        struct Envelope: Decodable { let data: PupilOrderChanged }
        let bodies = try await school.database.rows("select body from outbox where routing_key = \(PupilOrderChanged.name)", as: Data.self)
        let all = try bodies.map { try EventCoding.decoder.decode(Envelope.self, from: $0).data }
        return Dictionary(all.map { ($0.lineID, $0) }) { $0.version > $1.version ? $0 : $1 }.values
            .sorted { ($0.effectiveOn, $0.kind.rawValue) < ($1.effectiveOn, $1.kind.rawValue) }
    }

    func file(_ number: String) async throws -> String? {
        let pupil = try await school.id(number)
        let id = id
        return try await school.database.read { try BookEntry.all(of: id, where: "b.person_id = \(pupil)", in: $0) }.first?.file.description
    }
}

extension School {
    func office(_ tell: @escaping @Sendable (Office) async throws -> Void) async throws {
        try await story { browser, story in
            try await give("S1", login: "savina")
            _ = try await story.signIn(browser, "savina")
            let id = try #require(try await database.read { try $0.first("select id from school", as: UUID.self) })
            try await tell(Office(school: self, browser: browser, id: id))
        }
    }
}
