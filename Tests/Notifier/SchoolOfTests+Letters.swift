import Foundation
import Kernel
import Postgres
import Support

@testable import Notifier
@testable import Service

extension SchoolOfTests {
    /// Queues a letter to each address, each for another person.
    @discardableResult
    func queue(_ kind: LetterKind = .digest, to addresses: [String], at now: Date) async throws -> [QueuedLetter] {
        let letters = addresses.map { address in
            let id = UUID.v7()
            return QueuedLetter(
                id: id, personID: .v7(), kind: kind, email: address, subject: "Тема", text: "Текст", html: "<p>Текст</p>", name: id.text)
        }
        try await database.transaction { try LetterQueue.add(letters, at: now, in: $0) }
        return letters
    }

    func letterStates() async throws -> [String: Int] {
        Dictionary(try await database.rows("select state, count(*) from letter group by state", as: String.self, Int.self)) { $1 }
    }

    func stoppedAddresses() async throws -> [String] {
        try await database.rows("select address from returned_address where stopped_at is not null order by address", as: String.self)
    }

    /// What `/ready` and `check` say of letters and bounces; nil while they are content.
    func complaint(of name: String, _ settings: [String: String] = [:]) async throws -> String? {
        let given = settings.merging(["mail.url": "smtp://127.0.0.1:1", "mail.returnsBox": "pop3://127.0.0.1:1"]) { own, _ in own }
        let parts = try await NotifierService.parts(database: database, settings: given)
        let checks = (NotifierService.checks(parts) + NotifierService.concerns(parts)).filter { $0.name == name }
        let findings = await Readiness.examine(checks, limit: .seconds(60)).checks
        return findings.count == 2 && findings.allSatisfy(\.ok) ? nil : findings.map(\.detail).joined(separator: "\n")
    }
}

/// So many addresses of one domain.
func addresses(_ count: Int, at domain: String = "example.org") -> [String] { (0..<count).map { "p\($0)@\(domain)" } }
