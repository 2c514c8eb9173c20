import Directory
import Events
import Files
import Foundation
import Messaging
import Postgres

/// What Notifier keeps about people (ID-38): when one is forgotten, all of it goes, letters and what they told.
enum WhatIsKept {
    static let book = KeptBook(tables, traces: forgetTraces)

    private static let tables: [KeptTable] = [
        // `earlier_states` holds the slips that a family does not see.
        KeptTable("notice", about: ["child_id"], hides: ["earlier_states"], shown: KeptRows.notices, .deleted),
        // Written for the staff: in no file of the family.
        KeptTable("staff_notice", about: ["child_id", "parent_id"], isForGuardians: true, owner: "child_id", .deleted),
        KeptTable("staff_errand", about: ["child_id", "person_id"], isForGuardians: true, owner: "person_id", .deleted),
        KeptTable("announcement", about: [], merely: ["written_by"], .kept("What a school has announced is the school's.")),
        KeptTable("question", about: [], merely: ["led_by"], .kept("Who leads a school's trip or evening is the school's record.")),
        KeptTable("news_story", about: [], merely: ["written_by"], .kept("What an organisation has told everybody is its own.")),
        KeptTable("school_event", about: [], merely: ["written_by"], .kept("What an organisation holds is its own.")),
        KeptTable("trip_answer", about: ["child_id"], merely: ["answered_by"], isForGuardians: true, .deleted),
        KeptTable("trip_contact", about: ["person_id", "child_id"], owner: "person_id", .deleted),
        KeptTable("trip_place", about: ["child_id"], merely: ["answered_by"], isForGuardians: true, .deleted),
        KeptTable("trip_payment", about: ["child_id"], isForGuardians: true, .deleted),
        KeptTable("announcement_reading", about: ["person_id"], owner: "person_id", .deleted),
        KeptTable("poll_answer", about: ["child_id"], merely: ["answered_by"], isForGuardians: true, .deleted),
        KeptTable("question_unreached", about: ["child_id"], isForGuardians: true, .deleted),
        KeptTable("question_answered", about: ["child_id"], isForGuardians: true, .deleted),
        KeptTable("busy_time", about: ["teacher_person_id"], .deleted),
        KeptTable("evening_offer", about: ["teacher_person_id"], .deleted),
        KeptTable(
            "evening_meeting", about: ["child_id"], merely: ["teacher_person_id", "booked_by"], isForGuardians: true, .deleted),
        KeptTable(
            "evening_released_meeting", about: ["child_id"], merely: ["teacher_person_id", "booked_by"], isForGuardians: true, .deleted),
        KeptTable("evening_wait", about: ["child_id"], merely: ["teacher_person_id", "asked_by"], isForGuardians: true, .deleted),
        // What he wrote goes from everybody's box, what he got from his.
        KeptTable("message", about: ["written_by"], hides: ["words"], shown: KeptRows.messages, .deleted),
        KeptTable("message_copy", about: ["person_id"], owner: "person_id", .deleted),
        KeptTable("message_hours", about: ["person_id"], owner: "person_id", .deleted),
        AttachedFile.kept(on: KeptRows.thingsWithFiles),
        KeptTable("alert_choice", about: ["person_id", "child_id"], merely: ["made_for"], owner: "person_id", .deleted),
        KeptTable("alert_reader", about: ["person_id"], owner: "person_id", .deleted),
        KeptTable("alert", about: ["person_id", "child_id"], isForGuardians: true, shown: KeptRows.alerts, .deleted),
        // Whoever has the address of a browser can speak to it.
        KeptTable(
            "push_device", about: ["person_id"], hides: ["address", "public_key", "secret", "session_id"],
            owner: "person_id", .deleted),
        // A code may be read only on the telephone that it is to confirm.
        KeptTable(
            "ping", about: ["person_id"], hides: ["grounds"], owner: "person_id", where: { "t.person_id = \($0) and t.kind <> 'code'" },
            .deleted),
        KeptTable("phone_code", about: ["person_id"], hides: ["digest"], owner: "person_id", .deleted),
        KeptTable("confirmed_phone", about: ["person_id"], owner: "person_id", .deleted),
        // With everything that was said about it.
        KeptTable("appeal", about: ["written_by"], owner: "written_by", .deleted),
        KeptTable(
            "appeal_entry", about: [], merely: ["written_by"], shown: KeptRows.appealEntries,
            .kept("What a school has answered belongs to whoever asked.")),
        KeptTable("family_change", about: ["person_id", "child_id", "changed_by"], owner: "person_id", .deleted),
        KeptTable("homework_task_pupil", about: ["person_id"], .deleted),
        KeptTable("open_submission", about: ["child_id"], hides: ["reviewer_ids"], owner: "child_id", .deleted),
        KeptTable(
            "absence_note", about: ["child_id"], isForGuardians: true,
            shown: { reading, _ in
                """
                select t.* from absence_note t where t.child_id = \(reading.person) and (t.first_lesson is null and t.last_lesson is null
                    or \(Directory.giverMayRelease("\(reading.viewer.personID)", about: "t.child_id", on: "\(reading.day)::date"))
                    and \(Directory.giverMayRelease("\(reading.viewer.personID)", about: "t.child_id", on: "t.from_on")))
                """
            }, .deleted),
        KeptTable("certificate_heard", about: ["child_id"], isForGuardians: true, .deleted),
        KeptTable("child_certificate", about: ["child_id"], isForGuardians: true, .deleted),
        KeptTable("meal_entitlement", about: ["child_id"], isForGuardians: true, .deleted),
        KeptTable("paused_top_up", about: ["payer_id", "child_id"], owner: "payer_id", .deleted),
        KeptTable("coming_meals", about: ["child_id"], isForGuardians: true, .deleted),
        KeptTable("child_dues", about: ["child_id"], isForGuardians: true, .deleted),
        KeptTable("child_account", about: ["child_id"], isForGuardians: true, .deleted),
        // A copy: parents find the averages in Journal's part of the file.
        KeptTable("child_average", about: ["child_id"], owner: "child_id", .deleted),
        // A copy: parents find the cards in Access's part of the file.
        KeptTable("known_card", about: ["person_id"], owner: "person_id", .deleted),
        // A copy: parents find the register in Journal's part of the file.
        KeptTable("sighting", about: ["child_id"], owner: "child_id", .deleted),
        KeptTable("contact", about: ["person_id"], merely: ["applied_by", "merged_into"], owner: "person_id", .deleted),
        KeptTable("information_application", about: ["person_id"], merely: ["recorded_by", "made_for"], owner: "person_id", .deleted),
        KeptTable("letter_choice", about: ["person_id"], hides: ["unsubscribe_token"], owner: "person_id", .deleted),
        KeptTable("digest", about: ["person_id"], shown: KeptRows.digests, .deleted),
        // What waits to be sent may hold a way in.
        KeptTable(
            "letter", about: ["person_id"],
            hides: [
                "body_text", "body_html", "unsubscribe_token", "return_token", "claimed_by", "refusals", "refused_in", "grounds",
                "reply_path", "in_reply_to",
            ],
            owner: "person_id", .deleted),
        // Copies of what the family's notices say.
        KeptTable("home_days_told", about: ["child_id"], owner: "child_id", .deleted),
        KeptTable("new_year_fact", about: ["child_id"], hides: ["news"], owner: "child_id", .deleted),
        KeptTable("new_year_letter", about: ["person_id", "child_id"], hides: ["news"], owner: "person_id", .deleted),
        KeptTable("mailed", about: ["person_id"], owner: "person_id", .deleted),
        KeptTable("returned_address", about: ["person_id"], owner: "person_id", .deleted),
        KeptTable("unclear_return", about: ["person_id"], owner: "person_id", .deleted),
        KeptTable("access_letter", about: ["person_id"], hides: ["link", "claimed_by"], owner: "person_id", .deleted),
        // That he had taken a consent back holds on: nothing may be sent by a message that comes late.
        KeptTable("consent", about: ["person_id"], .kept("Which consents were taken back stays, without a name.")),
        // After the tables whose triggers write here.
        KeptTable("digest_due", about: ["person_id"], owner: "person_id", .deleted),
    ]

    /// What letters to others have told of him, and the copies of his messages that are still on their way.
    private static func forgetTraces(of person: UUID, in tx: borrowing Transaction) throws {
        try LetterContent.forget(person, in: tx)
        try NewsOfPickups.forget(person, in: tx)
        try WhenYearChanges.forget(person, in: tx)
        try UnclearReturn.forgetUntied(in: tx)
        let copies = try tx.rows(
            "select c.message_id, c.person_id from message m join message_copy c on c.message_id = m.id where m.written_by = \(person)",
            as: UUID.self, UUID.self)
        try tx.execute("delete from letter where id = any(\(copies.map { message, reader in SendCopies.letter(of: message, to: reader) }))")
        try tx.execute("delete from ping where about = any(\(copies.map { message, _ in message }))")
    }

    /// Forgets a person, after the other services are told that he goes on no further trip.
    static func forget(_ person: UUID, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        try TripPlaces(outbox: outbox).release(person, at: Date(), in: tx)
        try book.forget(person, in: tx)
    }

    static let hearing: Hearing = Hearing(
        queue: "notifier.erasures",
        [.each(PersonErased.self) { erased, tx, outbox in try forget(erased.event.personID, in: tx, outbox) }])
}
