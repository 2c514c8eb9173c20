import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// An address that its owner enters: it waits, and his letter asks him to confirm it (ID-14). What counted before counts on.
struct NewAddress: Sendable {
    let personID: UUID
    let email: EmailAddress
    let now: Date

    /// Writes it down and sends the letter; the caller publishes the contact.
    ///
    /// - Returns: whether the contact is another now.
    @discardableResult
    func enter(in transaction: borrowing Transaction, _ letters: AccessLetters) throws -> Bool {
        let found = try transaction.first(
            "select email, email_confirmed, new_email from contact where person_id = \(personID) for update",
            as: String?.self, Bool.self, String?.self)
        guard let (present, isConfirmed, waiting) = found else { return false }
        if present?.lowercased() == email.text.lowercased() {
            // Back to what counts: whatever waited is withdrawn.
            let isChanged = try transaction.execute(
                "update contact set new_email = null, version = version + 1 where person_id = \(personID) and new_email is not null") > 0
            if isChanged { try LetterToken.withdraw(.confirm, of: personID, in: transaction) }
            if !isConfirmed { try letters.askToConfirm(email.text, of: personID, now: now, in: transaction) }
            return isChanged
        }
        guard waiting != email.text else { return false }
        try transaction.execute(
            "update contact set new_email = \(email.text), version = version + 1 where person_id = \(personID)")
        try letters.askToConfirm(email.text, of: personID, now: now, in: transaction)
        if let present { try letters.tellOld(present, of: personID, new: email.text, now: now, in: transaction) }
        return true
    }
}

/// Another phone or e-mail address (ID-23, ID-24).
///
/// Whoever has the mailbox can get a new password, so an open browser is not enough to change the address: the password is
/// asked for, the new address has to be confirmed, and the old one is told.
struct ChangeContact: Sendable {
    let personID: UUID
    let phone: String
    let email: String
    /// Needed only when the address changes.
    let password: String
    let now: Date

    /// - Throws: ``ProfileRefused`` by field.
    func run(_ database: Database, _ letters: AccessLetters, _ bench: HashingBench) async throws {
        let (kind, shown) = try await database.read { transaction -> (String?, String?) in
            let kind = try transaction.first("select kind from person where id = \(personID)", as: String.self)
            let shown = try transaction.rows(
                "select coalesce(new_email, email) from contact where person_id = \(personID)", as: String?.self)
            return (kind, shown.first ?? nil)
        }
        let sources: [String] = try await database.rows(
            "select distinct source from guardianship where guardian_id = \(personID) and not ended", as: String.self)
        let isOnlyLetIn: Bool = sources == ["family"]
        if kind == "guardian", isOnlyLetIn, phone.trimmed.isEmpty, email.trimmed.isEmpty {
            throw ProfileRefused(fields: ["phone": "Write a mobile phone or an e-mail address."])
        }
        let (number, address) = try check(isGuardian: kind == "guardian" && !isOnlyLetIn)
        if address?.text.lowercased() != shown?.lowercased() {
            try await OwnPassword(personID: personID, password: password, now: now)
                .prove(database, bench, field: "contact-password")
        }
        try await database.transaction { transaction in
            var isChanged = try transaction.execute(
                """
                insert into contact as c (person_id, phone, phone_is_own) values (\(personID), \(number?.text), \(number != nil))
                on conflict (person_id) do update set phone = excluded.phone, phone_is_own = true, version = c.version + 1
                where c.phone is distinct from excluded.phone
                """) > 0
            if let address {
                isChanged = try NewAddress(personID: personID, email: address, now: now).enter(in: transaction, letters) || isChanged
            } else {
                isChanged = try remove(in: transaction, letters) || isChanged
            }
            if isChanged { try TouchedPeople(contacts: [personID]).publish(to: letters.outbox, in: transaction) }
        }
    }

    /// ID-10: a parent cannot do without either; whom a family has let in needs one, pupils and staff none.
    private func check(isGuardian: Bool) throws -> (PhoneNumber?, EmailAddress?) {
        var wrong: [String: FieldMessage] = [:]
        let number = PhoneNumber(phone)
        let address = EmailAddress(email)
        if phone.trimmed.isEmpty {
            if isGuardian { wrong["phone"] = "Enter a mobile number so that the school can reach you." }
        } else if number == nil {
            wrong["phone"] = "Enter a phone number like +7 916 123-45-67."
        }
        if email.trimmed.isEmpty {
            if isGuardian { wrong["email"] = "Enter an e-mail address to get news about your child." }
        } else if address == nil {
            wrong["email"] = "Invalid e-mail address."
        }
        guard wrong.isEmpty else { throw ProfileRefused(fields: wrong) }
        return (number, address)
    }

    private func remove(in transaction: borrowing Transaction, _ letters: AccessLetters) throws -> Bool {
        let found = try transaction.first(
            "select email, new_email from contact where person_id = \(personID) for update", as: String?.self, String?.self)
        guard let (present, waiting) = found, present != nil || waiting != nil else { return false }
        try transaction.execute(
            """
            update contact set email = null, new_email = null, email_confirmed = false, email_from_school = false,
                version = version + 1
            where person_id = \(personID)
            """)
        try LetterToken.withdraw(.confirm, of: personID, in: transaction)
        try LetterToken.withdraw(.recover, of: personID, in: transaction)
        if let present { try letters.tellOld(present, of: personID, new: nil, now: now, in: transaction) }
        return true
    }
}

/// The owner of an address answers its letter: from now on it counts, and the way back by letter is open (ID-15).
struct ConfirmAddress: Sendable {
    let token: String
    let now: Date
    /// Whether whoever has the link has also given the account's password, or is signed in to an account that has none.
    var isProved: Bool = false

    /// Returns whether the school changed this address, so that having its mailbox does not show that the account is one's own.
    static func needsProof(_ found: LetterToken.Found, in tx: borrowing Transaction) throws -> Bool {
        try tx.first(
            """
            select email_needs_proof and email_from_school and not email_confirmed from contact
            where person_id = \(found.personID) and lower(email) = lower(\(found.email))
            """, as: Bool.self) ?? false
    }

    /// - Returns: the address; nil when the link is used up, too old, about an address that was replaced since, or lacks the proof.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> String? {
        guard let found = try LetterToken.use(token, .confirm, now: now, in: transaction) else { return nil }
        try transaction.execute("select from contact where person_id = \(found.personID) for update")
        guard try isProved || !Self.needsProof(found, in: transaction) else { return nil }
        let changed = try transaction.execute(
            """
            update contact set email_from_school = email_from_school and email is not distinct from \(found.email),
                email = \(found.email), email_confirmed = true, new_email = nullif(new_email, \(found.email)),
                version = version + 1
            where person_id = \(found.personID) and \(found.email) in (email, new_email)
            """)
        guard changed > 0 else { return nil }
        // A way in that was sent to the address of before is good no more.
        try transaction.execute(
            """
            delete from letter_token where person_id = \(found.personID) and purpose = 'recover' and email <> \(found.email)
            """)
        try TouchedPeople(contacts: [found.personID]).publish(to: outbox, in: transaction)
        return found.email
    }
}

/// The letter did not come: another one, a few times an hour.
struct AskToConfirmAgain: Sendable {
    let personID: UUID
    let now: Date

    enum Outcome: Sendable, Equatable {
        case sent(String)
        case nothingToConfirm
        case wait(until: Date)
    }

    func run(in transaction: borrowing Transaction, _ letters: AccessLetters) throws -> Outcome {
        let found = try transaction.first(
            "select email, email_confirmed, new_email from contact where person_id = \(personID) for update",
            as: String?.self, Bool.self, String?.self)
        guard let (present, isConfirmed, waiting) = found, let email = waiting ?? (isConfirmed ? nil : present) else {
            return .nothingToConfirm
        }
        if case .wait(let until) = try Guessing.countLetter(of: personID.text, now: now, in: transaction) { return .wait(until: until) }
        try letters.askToConfirm(email, of: personID, now: now, in: transaction)
        return .sent(email)
    }
}
