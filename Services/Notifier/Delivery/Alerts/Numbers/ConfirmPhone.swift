import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The handlers by which a user asks for a code and enters it on the «Подписка» page (TX-1).
struct ConfirmPhone: Sendable {
    static let code: Input<String> = Input.digits("code", .tr("Code from the message"), count: PhoneCodes.length)
        .assisted(autocomplete: "one-time-code")
    static let section: String = "/notifier/subscription#number"

    let database: Database
    let catalogue: Catalogue
    let offered: OfferedChannels

    func request(_ visit: Visit) async throws -> Answer {
        try requireGateway()
        let words: Words = visit.words(catalogue)
        let request: PhoneCodes.Request = try await database.transaction { tx in
            try PhoneCodes.request(for: visit.viewer.personID, words, at: visit.now, in: tx)
        }
        switch request {
        case .queued, .confirmed: return .seeOther(Self.section)
        case .noNumber: throw Problem(.conflict, "Your profile has no phone number")
        case .tooMany(let until):
            // The page shows whole minutes, so the moment is rounded up.
            let moment: String = words.moment(until + 60)
            throw FieldErrors(Self.code, visit.tr("You have had three codes in 24 hours. You can ask for the next one on %@.", moment))
        }
    }

    func enter(_ visit: Visit) async throws -> Answer {
        try requireGateway()
        let code: String = try await visit.formReader().read(Self.code)
        let entry: PhoneCodes.Entry = try await database.transaction { tx in
            try PhoneCodes.enter(code, by: visit.viewer.personID, at: visit.now, in: tx)
        }
        switch entry {
        case .confirmed: return .seeOther("/notifier/subscription?saved=number")
        case .noCode: throw FieldErrors(Self.code, visit.tr("This code has expired, or the number has changed. Ask for a new code."))
        case .wrong(0): throw FieldErrors(Self.code, visit.tr("The code is wrong, and no attempts are left. Ask for a new code."))
        case .wrong(let left): throw FieldErrors(Self.code, visit.tr("The code is wrong. Attempts left: %@.", left))
        }
    }

    private func requireGateway() throws {
        guard offered.all.contains(.gateway) else { throw Problem(.conflict, "The school sends no messages to phone numbers") }
    }
}
