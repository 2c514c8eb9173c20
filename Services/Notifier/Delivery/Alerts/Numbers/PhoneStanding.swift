import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The number in a person's profile, and how far it is confirmed (TX-1).
struct PhoneStanding: Sendable, Equatable {
    /// What has become of the message with a code.
    enum CodeFate: String, Sendable {
        case queued, sent, refused
        /// An attempt has failed, and another follows.
        case delayed
        /// The sender's answer was lost, so the message may have gone.
        case unknown
    }

    let phone: String
    let isConfirmed: Bool
    /// Whether the number received messages before codes existed, and so still does.
    let isCarriedOver: Bool
    /// The fate of the code that can still be entered; nil without one.
    let code: CodeFate?
    /// The numbers in the person's applications, which receive their schools' messages until this one may.
    let signedFor: [String]

    /// Returns nil if the profile has no number.
    static func of(_ person: UUID, at now: Date, in tx: borrowing Transaction) throws -> PhoneStanding? {
        try tx.records(
            """
            select c.phone, p.confirmed_at is not null as is_confirmed,
                p.person_id is not null and p.confirmed_at is null as is_carried_over,
                (select case
                        when g.state = 'sent' then 'sent'
                        when g.id is null or (g.ended_at is not null and g.maybe_sent > 0) then 'unknown'
                        when g.ended_at is not null then 'refused'
                        when g.last_error is not null then 'delayed'
                        else 'queued' end
                    from phone_code k left join ping g on g.id = k.id
                    where k.person_id = c.person_id and \(PhoneCodes.isLive(at: now)) order by k.asked_at desc limit 1) as code_fate,
                array(select distinct a.phone from information_application a where a.person_id = c.person_id order by 1) as signed_for
            from contact c left join confirmed_phone p on p.person_id = c.person_id and p.phone = c.phone
            where c.person_id = \(person) and c.phone is not null
            """
        ) { row in
            try PhoneStanding(
                phone: row["phone"], isConfirmed: row["is_confirmed"], isCarriedOver: row["is_carried_over"],
                code: row["code_fate", as: String?.self].flatMap(CodeFate.init(rawValue:)), signedFor: row["signed_for"])
        }.first
    }

    /// Returns the query for the `phone` that a person is asked to confirm: he wants texts, and has neither confirmed it nor signed for it.
    static func awaited(of person: UUID) -> SQL {
        """
        select c.phone from contact c
        where c.person_id = \(person) and c.phone is not null
            and exists (select from alert_choice a where a.person_id = c.person_id and a.channel = 'gateway' and a.is_on)
            and not exists (select from confirmed_phone p where p.person_id = c.person_id and p.confirmed_at is not null)
            and not exists (select from information_application i where i.person_id = c.person_id and i.phone = c.phone)
        """
    }

    /// Returns the line of a start page that asks the user to confirm his number, if he should.
    static func lines(for visit: Visit, in tx: borrowing Transaction) throws -> [WaitsForReader] {
        try tx.rows(awaited(of: visit.viewer.personID), as: String.self).map { line(about: $0, visit) }
    }

    static func line(about phone: String, _ visit: Visit) -> WaitsForReader {
        WaitsForReader(
            text: visit.tr("Confirm your number %@ for messages from school.", PhoneNumber.spaced(phone)), action: visit.tr("Confirm"),
            address: ConfirmPhone.section)
    }
}
