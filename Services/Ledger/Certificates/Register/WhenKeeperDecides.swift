import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The keeper of a register issues or activates a certificate, declines a request, or settles which number is the child's (CE-2, CE-3).
struct WhenKeeperDecides {
    /// The consumer. Only one instance is active, so that a certificate is issued before it is activated.
    static let hearing = Hearing(
        queue: "ledger.certificate-commands", exchange: .commands, order: .single, batch: 20,
        [.each(RegisterCertificate.self) { _ = try WhenKeeperDecides(command: $0.event, now: Date()).react(in: $1, $2) }])

    static let longestReason = 500

    let command: RegisterCertificate
    let now: Date

    /// A command that comes again changes nothing.
    ///
    /// - Returns: why it was refused; nil when it was carried out.
    @discardableResult
    func react(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> CertificateRefusal? {
        guard let place = try CertificatePlace.of(command.personID, in: transaction) else {
            throw NotYet("Ledger has not heard of pupil \(command.personID.text)")
        }
        let former = try StoredCertificate.locked(command.personID, in: transaction)
        let earlier = try transaction.rows("select refusal from certificate_command where id = \(command.commandID)", as: String?.self)
        if let refusal = earlier.first { return refusal.flatMap(CertificateRefusal.init) }
        var stored = former
        let isOwn = place.registerID == command.registerID && !former.isErased
        let refusal = try isOwn ? carryOut(on: &stored, today: place.zone.day(of: now), in: transaction) : .otherRegister
        try transaction.execute(
            """
            insert into certificate_command (id, person_id, register_id, action, refusal, given_by, given_at)
            values (\(command.commandID), \(command.personID), \(command.registerID), \(command.action.rawValue), \(refusal?.rawValue),
                \(command.by), \(now))
            """)
        stored.answer = CertificateAnswer(commandID: command.commandID, refusal: refusal)
        try stored.save(was: former, in: transaction, outbox, at: now)
        return refusal
    }

    /// Applies the command to `stored`, or returns why it is refused and changes nothing.
    private func carryOut(on stored: inout StoredCertificate, today: Day, in transaction: borrowing Transaction) throws
        -> CertificateRefusal?
    {
        if command.action == .decline {
            guard stored.requestedNumber != nil else { return .noRequest }
            (stored.requestedNumber, stored.requestedLastDay) = (nil, nil)
            stored.declined = CertificateDecline(reason: String((command.reason ?? "").prefix(Self.longestReason)), day: today)
            return nil
        }
        let lastDay = command.lastDay ?? stored.lastDay
        // Issuing to a child who has a number only corrects the last day, which may have passed.
        let begins = command.action == .activate || stored.number == nil
        if begins, lastDay ?? today < today { return .tooOld }
        if let refusal = try refusalOfNumber(for: stored, in: transaction) { return refusal }
        let number = try command.number ?? numberToKeep(of: stored, in: transaction) ?? CertificateNumbers.make(in: transaction)
        if number != stored.number { try stored.note(number, from: .ledger, at: now, in: transaction) }
        // From now on no claim changes it. Issuing to a child who has a number decides nothing about it.
        if command.action != .issue || command.number != nil || stored.number == nil { stored.take(number, from: .ledger) }
        stored.lastDay = lastDay
        if command.action == .activate { stored.activate(on: today) }
        if command.action == .settle {
            try transaction.execute("update certificate_claim set is_open = false where person_id = \(stored.child)")
            if stored.state == .active, stored.requestedNumber == number { stored.activate(on: today) }
        }
        return nil
    }

    private func refusalOfNumber(for stored: StoredCertificate, in transaction: borrowing Transaction) throws -> CertificateRefusal? {
        guard let number = command.number, number != stored.number else { return nil }
        if !CertificateNumbers.isWellFormed(number) {
            let wasStored = try transaction.first(
                "select exists (select from certificate_claim where person_id = \(stored.child) and number = \(number) and source <> 'request')",
                as: Bool.self)
            guard wasStored == true else { return .badNumber }
        }
        if try CertificateNumbers.isTaken(number, fromOtherThan: stored.child, in: transaction) { return .numberTaken }
        return stored.number != nil && command.action != .settle ? .hasOtherNumber : nil
    }

    /// Returns the child's present number;
    /// nil if there is none, or a conflict is being settled and another child has it.
    private func numberToKeep(of stored: StoredCertificate, in transaction: borrowing Transaction) throws -> String? {
        guard let number = stored.number else { return nil }
        guard command.action == .settle else { return number }
        return try CertificateNumbers.isShared(number, by: stored.child, in: transaction) ? nil : number
    }
}
