import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The handlers by which a user asks for a code and enters it on the «Уведомления» page (TX-1).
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
            let reader: UUID = visit.viewer.personID
            // A form that is sent again must not bring back ticks that were removed since.
            let isNew: Bool = try PhoneStanding.of(reader, at: visit.now, in: tx)?.isConfirmed == false
            let entry: PhoneCodes.Entry = try PhoneCodes.enter(code, by: reader, at: visit.now, in: tx)
            if entry == .confirmed, isNew, offered.isLimited { try SMSChoice.chooseUrgentIfNone(for: visit, in: tx) }
            return entry
        }
        switch entry {
        case .confirmed: return .seeOther("/notifier/subscription?saved=number")
        case .noCode: throw FieldErrors(Self.code, visit.tr("This code has expired, or the number has changed. Ask for a new code."))
        case .wrong(0): throw FieldErrors(Self.code, visit.tr("The code is wrong, and no attempts are left. Ask for a new code."))
        case .wrong(let left): throw FieldErrors(Self.code, visit.tr("The code is wrong. Attempts left: %@.", left))
        }
    }

    /// Ticks the urgent kinds that the school may send by SMS.
    func chooseUrgent(_ visit: Visit) async throws -> Answer {
        guard offered.isLimited else { throw Problem(.conflict, "Choose these messages in the detailed settings") }
        try await database.transaction { try SMSChoice.chooseUrgentIfNone(for: visit, in: $0) }
        return .seeOther("/notifier/subscription?saved=1")
    }

    private func requireGateway() throws {
        guard offered.all.contains(.gateway) else { throw Problem(.conflict, "The school sends no messages to phone numbers") }
    }
}
