import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Web

extension NotifierService {
    /// The acts that a restore applies again. The triggers named `protects` record them.
    static let protections: ProtectionBook = ProtectionBook(
        [
            Protection("trip-consent-withdrawn", in: "trip_answer trip_place") { try withdrawConsent(by: $0, in: $1, $2) },
            Protection("trip-cancelled", in: "question trip_place") { act, tx, outbox in
                let id: UUID = try act.subjectID()
                try AskFamilies.markCancelled(id, in: tx)
                if let trip: Trip = try Trip.locked(id, in: tx) { try TripPlaces(outbox: outbox).settle(trip, at: act.at, in: tx) }
            },
            Protection("announcement-withdrawn", in: "announcement") { act, tx, _ in
                try AskFamilies.withdraw(act.subjectID(), at: act.at, in: tx)
            },
            Protection("news-withdrawn", in: "news_story") { act, tx, _ in try NewsStory.withdraw(act.subjectID(), at: act.at, in: tx) },
            Protection("push-subscription-ended", in: "push_device") { act, tx, _ in
                try PushDevice.end(act.details(as: EndedSubscription.self).device, of: act.person(), in: tx)
            },
            Protection("alert-application-ended", in: "information_application") { act, tx, _ in
                guard let school: UUID = act.schoolID, let digest: String = try applicationDigest(for: act, in: tx),
                    try digest != act.details(as: EndedApplication.self).digest
                else { return }
                try InformationApplication.end(of: act.person(), at: [school], in: tx)
            },
            Protection(
                "alert-application-replaced", in: "information_application", listedFor: .managePeople,
                advice: { _, visit in visit.tr("The latest application for alerts is lost. Enter it again from its paper.") },
                apply: { act, tx, _ in if try applicationDigest(for: act, in: tx) == nil { throw Protection.Inapplicable() } }),
            // An open or missing consent gets the version of a first decision, so that it counts as withdrawn and the next replaces it.
            Protection("copy-of-withdrawn-consent", in: "consent") { act, tx, _ in
                let kind: String = try act.details(as: WithdrawnConsent.self).kind
                let person: UUID = try act.person()
                try tx.execute(
                    """
                    insert into consent as known (person_id, kind, holds, version) values (\(person), \(kind), false, 1)
                    on conflict (person_id, kind) do update
                    set holds = false, version = known.version + (known.version % (1::bigint << 40) = 0)::integer
                    """)
                try WhenConsentIsDecided.takeBack([person], in: tx)
            },
        ],
        protectingNobody: """
            absence_note access_letter alert alert_choice alert_reader announcement_reading appeal appeal_entry busy_school busy_time
            certificate_heard child_account child_average child_certificate child_dues class_day class_word coming_meals confirmed_phone
            contact digest digest_due evening evening_meeting evening_offer evening_released_meeting evening_wait family_change
            gate_confirmation home_days_told homework_task homework_task_pupil known_card lesson_record letter letter_choice mail_domain
            mail_pause mail_relay mailed meal_category meal_entitlement message message_copy message_hours new_year_fact new_year_letter
            new_year_source notice open_submission paused_top_up phone_code ping poll poll_answer published_menu push_key question_answered
            question_unreached returned_address school_event school_hours school_page sighting sms_allowance sms_fault sms_month
            staff_errand staff_notice trip trip_contact trip_payment turn unclear_return unusual_days_told year_change
            """)

    private struct TripWithdrawal: Decodable {
        let trip: UUID
        let by: UUID
        let isOnPaper: Bool
        /// False if a consent on paper was removed as a mistake.
        let isRefusal: Bool
    }

    private struct EndedSubscription: Decodable {
        let device: UUID
    }

    private struct EndedApplication: Decodable {
        /// That of the application which has replaced it, if there is one.
        let digest: String?
    }

    private struct WithdrawnConsent: Decodable {
        let kind: String
    }

    /// Nobody goes on a trip that the backup does not know, and neither does a pupil whom it does not know.
    private static func withdrawConsent(by act: ProtectiveAct, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let withdrawal: TripWithdrawal = try act.details(as: TripWithdrawal.self)
        let child: UUID = try act.person()
        guard let trip: Trip = try Trip.locked(withdrawal.trip, in: tx), try Directory.child(child, in: tx) != nil else { return }
        if withdrawal.isRefusal {
            try TripAnswer(
                childID: child, isYes: false, answeredBy: withdrawal.by, isOnPaper: withdrawal.isOnPaper, answeredAt: act.at,
                consent: trip.plan.consent
            ).add(to: trip, in: tx)
        } else {
            try TripAnswer.removePapers(of: child, on: trip, keepingRefusal: true, in: tx)
        }
        try TripPlaces(outbox: outbox).settle(trip, at: act.at, in: tx)
    }

    /// Returns the digest of the telephone and address in the person's application, as the trigger computes it; nil without one.
    private static func applicationDigest(for act: ProtectiveAct, in tx: borrowing Transaction) throws -> String? {
        try tx.first(
            """
            select md5(phone || coalesce(email, '')) from information_application
            where person_id = \(act.personID) and school_id = \(act.schoolID)
            """, as: String.self)
    }
}
