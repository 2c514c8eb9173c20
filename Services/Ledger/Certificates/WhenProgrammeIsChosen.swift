import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Records a child's enrolment in a programme paid by certificate, after which the nominal stops shrinking (SE-03).
struct WhenProgrammeIsChosen {
    static let hearing = Hearing(
        queue: "ledger.programmes",
        [.each(EnrolmentChanged.self) { change, tx, outbox in try WhenProgrammeIsChosen(change.event).react(in: tx, outbox) }])

    private let enrolment: EnrolmentChanged

    init(_ enrolment: EnrolmentChanged) { self.enrolment = enrolment }

    /// The first enrolment counts even if it ends later; staff can correct its day.
    func react(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date = Date()) throws {
        guard enrolment.isCertified, [.enrolled, .prolonged].contains(enrolment.state) else { return }
        let year = enrolment.from.year
        // Chosen in December for January, the new certificate is whole from its first day.
        let day = enrolment.day.year == year ? enrolment.day : enrolment.from
        try CertificateAccount.lock(enrolment.personID, in: transaction)
        let chosen = try transaction.execute(
            """
            insert into chosen_programme (person_id, year, chosen_on) values (\(enrolment.personID), \(year), \(day)) on conflict do nothing
            """)
        guard chosen > 0 else { return }
        try transaction.execute(
            """
            update certificate set chosen_on = \(day), entered_at = entered_at + interval '1 millisecond'
            where person_id = \(enrolment.personID) and year = \(year) and chosen_on is null
            """)
        try CertificateNews.tell([enrolment.personID], in: transaction, outbox, at: now)
    }
}
