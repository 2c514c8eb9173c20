import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Lists
import Messaging
import Postgres

/// What Journal keeps about people (ID-38), and what stays when one is forgotten.
enum WhatIsKept {
    private static let classJournal = "The journal of a class stays by law, without a name."

    private static let ofTests = "A test belongs to the lessons, without a name."

    private static let copiedFromLesson = ["lesson_day", "lesson_subject"]

    static let book = KeptBook(tables) { person, tx in
        try EraseTeacher.run(person, in: tx)
        try WhenOrderChanges.noteErased(person, in: tx)
        try tx.execute("delete from waiting_line where \(try waitsFor(person, in: tx))")
    }

    /// An imported line is a pupil's while he has its number at its school.
    private static func waitsFor(_ person: UUID, in tx: borrowing Transaction) throws -> SQL {
        let child = try Directory.child(person, in: tx)
        return "school_id = \(child?.schoolID) and person_number = \(child?.rosterNumber)"
    }

    private static let tables: [KeptTable] = [
        // What was written about a mark may name somebody.
        KeptTable(
            "mark", about: ["person_id"], signed: ["given_by"], hides: copiedFromLesson + ["entered_at"],
            where: { MarkSlips.isShownMark(of: $0) }, .blanked("comment = null")),
        KeptTable("cleared_owed_mark", about: ["person_id"], signed: ["noted_by"], .deleted),
        KeptTable("owed_mark", about: ["person_id"], signed: ["noted_by"], hides: copiedFromLesson + ["lesson_school_id"], .kept(classJournal)),
        KeptTable("earlier_mark", about: ["person_id"], signed: ["noted_by"], .kept(classJournal)),
        KeptTable("homework_task", about: [], signed: ["set_by"], .kept(classJournal)),
        KeptTable(
            "homework_task_pupil", about: ["person_id"],
            shown: { reading, _ in
                """
                select t.*, h.day, h.subject, h.body, h.due_on from homework_task_pupil t join homework_task h on h.id = t.task_id
                where t.person_id = \(reading.person)
                """
            }, .deleted),
        // A work is the pupil's, whoever sent it. Its versions and reviews go with it.
        KeptTable("submission", about: ["person_id"], .deleted),
        KeptTable("submission_version", about: [], merely: ["sent_by"], hides: ["token", "file_ids"], where: ofOwnWork, .deleted),
        KeptTable(
            "submission_review", about: [], merely: ["reviewed_by"], where: { "\(ofOwnWork($0)) and t.withdrawn_at is null" }, .deleted),
        KeptTable("submission_file", about: ["person_id"], shown: { reading, _ in submittedFiles(of: reading.person) }, .deleted),
        // It may be a remark.
        KeptTable(
            "waiting_line", about: [], isForGuardians: true,
            shown: { reading, tx in "select * from waiting_line where \(try waitsFor(reading.person, in: tx))" }, .deleted),
        KeptTable("attendance", about: ["person_id"], hides: ["note_id", "lesson_day"], .kept(classJournal)),
        KeptTable("lesson_press", about: ["person_id"], merely: ["pressed_by"], hides: ["id", "token", "step", "was", "became"], .deleted),
        // JR-15, D-10: remarks are for parents.
        KeptTable("remark", about: ["person_id"], signed: ["written_by"], isForGuardians: true, where: standing, .deleted),
        KeptTable("comment", about: ["person_id"], signed: ["written_by"], where: standing, .deleted),
        // Written by parents for the class teacher. Meals are another topic, and Canteen exports them.
        KeptTable(
            "absence_note", about: ["person_id"], merely: ["written_by", "confirmed_by"],
            hides: ["meals_cancelled_on", "meals_cooked_on", "meals_free_on", "meals_version"], isForGuardians: true,
            shown: { reading, _ in
                """
                select t.* from absence_note t where t.person_id = \(reading.person)
                    and (t.first_lesson is null and t.last_lesson is null or t.written_by = \(reading.viewer.personID)
                    or \(Directory.giverMayRelease("\(reading.viewer.personID)", about: "t.person_id", on: "\(reading.day)::date"))
                    and \(Directory.giverMayRelease("\(reading.viewer.personID)", about: "t.person_id", on: "t.from_on")))
                """
            }, .deleted),
        KeptTable("trip_place", about: ["person_id"], .deleted),
        KeptTable("lesson_release", about: ["person_id"], merely: ["given_by"], .kept(classJournal)),
        // Certificates on notes: they go with the note, too.
        KeptTable("attached_file", about: ["added_by"], shown: { reading, _ in files(for: reading) }, .deleted),
        // Diplomas go with it, and so do the rounds.
        KeptTable("achievement", about: ["person_id"], merely: ["prepared_by"], signed: ["added_by", "confirmed_by"], .deleted),
        KeptTable(
            "achievement_result", about: [], where: { "t.achievement_id in (select id from achievement where person_id = \($0))" },
            .deleted),
        KeptTable("term_standing", about: ["person_id"], hides: ["has_other_schools"], .deleted),
        KeptTable("homework_done", about: ["person_id"], .deleted),
        KeptTable("gate_passage", about: ["person_id"], .deleted),
        KeptTable("sighting", about: ["person_id"], .deleted),
        KeptTable("teacher_sighting", about: ["person_id"], .deleted),
        KeptTable("till_purchase", about: ["person_id"], .deleted),
        KeptTable("gate_card", about: ["person_id"], .deleted),
        KeptTable("listed_phone", about: ["person_id", "account_id"], owner: "person_id", .deleted),
        // Each guardian finds what he gave himself, for a row may hold the other's telephone.
        KeptTable("pickup_permission", about: ["person_id", "given_by"], merely: ["withdrawn_by"], owner: "given_by", .deleted),
        KeptTable(
            "door_press", about: ["person_id"], merely: ["pressed_by"], signed: ["collected_by"], hides: ["id", "token", "step", "was"],
            isForGuardians: true,
            // A parent who may not take the child is not shown who took him.
            shown: { reading, _ in
                """
                select t.* from door_press t where t.person_id = \(reading.person)
                    and \(Directory.giverMayRelease("\(reading.viewer.personID)", about: "t.person_id", on: "\(reading.day)::date"))
                """
            }, .deleted),
        KeptTable("exit_alarm", about: ["person_id"], hides: ["teacher_ids"], isForGuardians: true, .deleted),
        KeptTable("discrepancy", about: ["person_id"], .deleted),
        KeptTable("calendar_link", about: ["person_id", "child_id"], hides: ["secret_hash", "session_id"], owner: "person_id", .deleted),
        KeptTable("pupil_birthday", about: ["person_id"], .blanked("born_on = null")),
        KeptTable("pupil_order", about: ["person_id"], .blanked("reason = null, elsewhere = null, file_number = null")),
        KeptTable("personal_file", about: ["person_id"], .deleted),
        KeptTable("erased_pupil", about: ["person_id"], .kept("It keeps a late order from telling of him again.")),
        KeptTable("study_certificate", about: ["person_id"], .kept("Its number is never given twice.")),
        KeptTable("past_place", about: ["person_id"], .kept(classJournal)),
        KeptTable(
            "study_group_member", about: ["person_id"], hides: ["taken_with_change", "dropped_by_change", "by_curriculum"],
            .kept(classJournal)),
        KeptTable("interrupted_member", about: ["person_id"], hides: ["taken_with_change"], .deleted),
        KeptTable("suspended_seat", about: ["person_id"], .deleted),
        // The club is asked about again.
        KeptTable("club_answer", about: ["teacher_person_id"], hides: ["change_id", "added_class_ids"], .deleted),
        KeptTable("planned_teacher", about: ["person_id"], hides: ["change_id"], .deleted),
        KeptTable("blocked_hour", about: ["teacher_id"], .deleted),
        KeptTable("study_group_teacher", about: ["person_id"], hides: ["ended_by_change", "taken_with_change"], .kept(classJournal)),
        // Why a mark is not the proposed one is between teacher and deputy head.
        KeptTable("result", about: ["person_id"], signed: ["set_by"], hides: ["reason"], .blanked("reason = null")),
        KeptTable("result_change", about: ["person_id"], signed: ["changed_by"], hides: ["reason"], .blanked("reason = null")),
        KeptTable("course_pass", about: ["person_id"], signed: ["set_by"], .kept(classJournal)),
        KeptTable("debt_attempt", about: ["person_id"], merely: ["set_by"], .kept(classJournal)),
        // Illness is another topic than marks; the last day stands on the family's page.
        KeptTable("debt_term", about: ["person_id"], hides: ["ill_days"], .deleted),
        KeptTable(
            "mark_change", about: ["person_id"], signed: ["changed_by"],
            shown: { reading, _ in MarkSlips.shownChanges(of: reading.person) }, .blanked("reason = null")),
        KeptTable("closed_period", about: [], signed: ["closed_by"], .kept(classJournal)),
        // It names pupils and teachers by their identifiers alone, and says of a pupil what `result_change` and `attendance` say.
        KeptTable("report_copy", about: [], merely: ["closed_by"], .kept(classJournal)),
        // The stored books themselves keep their names until a head destroys them (AR-7).
        KeptTable("archive_year", about: [], signed: ["asked_by"], .kept(classJournal)),
        KeptTable("archive_terms", about: [], signed: ["set_by"], .kept(classJournal)),
        KeptTable("archive_removal", about: [], signed: ["removed_by"], .kept(classJournal)),
        KeptTable("period_opening", about: [], signed: ["opened_by"], .kept(classJournal)),
        KeptTable("gradebook_reminder", about: ["teacher_id"], merely: ["reminded_by"], hides: ["checks_at"], .deleted),
        KeptTable("control_work", about: [], signed: ["planned_by"], .kept(classJournal)),
        KeptTable("control_work_request", about: [], signed: ["asked_by"], .kept(classJournal)),
        KeptTable("lesson", about: [], merely: ["recorded_by"], .kept(classJournal)),
        KeptTable("lesson_plan", about: [], signed: ["made_by"], .kept("A plan belongs to the lessons, without a name.")),
        KeptTable("lesson_change", about: [], merely: ["changed_by"], .kept(classJournal)),
        KeptTable("absent_teacher", about: ["person_id"], merely: ["noted_by"], .deleted),
        KeptTable(
            "load_handover", about: ["from_person_id", "to_person_id"], merely: ["made_by"],
            hides: ["are_offers_moved"], .kept(classJournal)),
        KeptTable(
            "home_period", about: ["pupil_id"], merely: ["made_by", "changed_by"],
            hides: ["class_ids", "grades", "held_lesson_ids", "dropped_lesson_ids"], .deleted),
        KeptTable("curriculum_entry", about: ["person_id"], merely: ["teacher_id", "changed_by"], hides: ["position", "times"], .deleted),
        KeptTable("own_subject", about: ["person_id"], .deleted),
        KeptTable("study_form", about: ["person_id"], .deleted),
        KeptTable("timetable_file", about: [], merely: ["brought_by"], .deleted),
        KeptTable("quiz", about: [], merely: ["made_by"], .kept(ofTests)),
        KeptTable("assigned_quiz", about: [], merely: ["assigned_by"], .kept(ofTests)),
        // TS-01, TS-06: tests and courses are the pupil's alone.
        KeptTable("assigned_quiz_pupil", about: ["person_id"], owner: "person_id", .deleted),
        KeptTable("quiz_attempt", about: ["person_id"], owner: "person_id", .deleted),
        // Points would say before the end what is right.
        KeptTable(
            "quiz_answer", about: ["person_id"], merely: ["checked_by"], hides: ["points", "device", "step"], owner: "person_id", .deleted),
        KeptTable("quiz_extra_attempt", about: ["person_id"], merely: ["given_by"], owner: "person_id", .deleted),
        KeptTable("quiz_mark", about: ["person_id"], merely: ["given_by"], owner: "person_id", .deleted),
        KeptTable("navigator_child", about: ["child_id"], merely: ["told_by"], .deleted),
        KeptTable("convenient_address", about: ["guardian_id"], .deleted),
        KeptTable("course_offer", about: [], merely: ["made_by", "teacher_id"], .kept("What a school has offered stays, without a name.")),
        KeptTable("course_sign_up", about: ["person_id"], owner: "person_id", .deleted),
        KeptTable("programme_rating", about: ["person_id"], merely: ["rated_by"], isForGuardians: true, .deleted),
        KeptTable(
            "contract_funding", about: [], merely: ["guardian_id"], isForGuardians: true,
            where: { "t.contract_id in (select id from study_contract where person_id = \($0))" }, .deleted),
        KeptTable("study_contract", about: ["person_id"], merely: ["made_by", "closed_by"], isForGuardians: true, .deleted),
        KeptTable("study_application", about: ["person_id"], merely: ["filed_by", "decided_by"], isForGuardians: true, .deleted),
        KeptTable("child_certificate", about: ["person_id"], merely: ["set_by"], hides: ["code_word_hash"], isForGuardians: true, .deleted),
        KeptTable("typed_certificate", about: ["person_id"], isForGuardians: true, .deleted),
        KeptTable("certificate_account", about: ["person_id"], isForGuardians: true, .deleted),
        KeptTable("application_data", about: ["guardian_id", "child_id"], isForGuardians: true, owner: "guardian_id", .deleted),
        ListTables.kept,
        KeptTable("school_export", about: [], merely: ["asked_by"], .kept("An export of a school is deleted after three days.")),
        KeptTable("assignment_mark", about: ["person_id"], .deleted),
        KeptTable("published_submission", about: ["person_id"], hides: ["event"], .deleted),
        KeptTable("term_risk", about: ["person_id"], isForGuardians: true, .deleted),
        KeptTable("pupil_average", about: ["person_id"], .deleted),
        KeptTable("stale_average", about: ["person_id"], .deleted),
        KeptTable("mark_sum", about: ["person_id"], .deleted),
        KeptTable("stale_mark_sum", about: ["person_id"], .deleted),
    ]

    /// What a teacher has taken back is read by nobody.
    private static let standing: @Sendable (UUID) -> SQL = { "t.person_id = \($0) and not t.ended" }

    private static let ofOwnWork: @Sendable (UUID) -> SQL = { "t.submission_id in (select id from submission where person_id = \($0))" }

    /// The files of a pupil's works, with the address of each that belongs to a version.
    private static func submittedFiles(of pupil: UUID) -> SQL {
        """
        select f.*,
            case when is_kept then \("/journal/children/\(pupil.text)/")::text || 'assignments/' || task_id || '/files/' || id
            end as address
        from submission_file f where person_id = \(pupil)
        """
    }

    /// The files that somebody has added, and those on a pupil's achievements, notes and own homework with the address of each.
    private static func files(for reading: KeptReading) -> SQL {
        """
        with thing as (
            select id, 'achievements' as folder from achievement where person_id = \(reading.person)
            union all select id, 'absence' from absence_note where person_id = \(reading.person) and not \(reading.isByPupil)
            union all select task_id, 'extra-homework' from homework_task_pupil where person_id = \(reading.person))
        select f.*, \("/journal/children/\(reading.person.text)/")::text || thing.folder || '/' || thing.id || '/files/' || f.id as address
        from (
            select * from attached_file where added_by = \(reading.person) and \(reading.isOwn)
            union select * from attached_file where thing_id in (select id from thing)
        ) f left join thing on thing.id = f.thing_id
        """
    }

    /// Forgets a person, and takes his periods at home out of the published calendar.
    static func forget(_ person: UUID, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        try RepublishHomePeriods.forget(person, at: now, in: tx, outbox)
        try book.forget(person, in: tx)
    }

    static let hearing: Hearing = Hearing(
        queue: "journal.erasures",
        [.each(PersonErased.self) { erased, tx, outbox in try forget(erased.event.personID, at: Date(), in: tx, outbox) }])
}
