import Directory
import Foundation
import JournalCore
import JournalSupplementary
import Postgres
import Service

extension JournalService {
    /// The acts that a restore applies again. The triggers named `protects` record them.
    ///
    /// Each takes something back, so one about a row that the backup does not know has nothing to do.
    static let protections: ProtectionBook = ProtectionBook(
        [
            Protection("pickup-permission-withdrawn", in: "pickup_permission") { try PickupPermission.withdraw(by: $0, in: $1, $2) },
            Protection("absence-note-cut", in: "absence_note") { try AbsenceNote.cut(by: $0, in: $1, $2) },
            Protection("calendar-link-revoked", in: "calendar_link") { act, tx, _ in
                guard let child: UUID = act.otherID else { throw Protection.Inapplicable() }
                try CalendarLink.end(act.subjectID(), of: child, for: act.person(), in: tx)
            },
            Protection("enrolment-restricted", in: "child_certificate") { act, tx, _ in try CertificateProtection.forbid(by: act, in: tx) },
        ],
        protectingNobody: """
            absent_teacher achievement achievement_result achievement_section application_data archive_class archive_removal archive_terms
            archive_touch archive_volume archive_year assessment_rule assigned_quiz assigned_quiz_pupil assignment_mark attendance
            attendance_check bell bell_variant blocked_hour busy_times calendar_event certificate_account certificate_terms class_day
            class_hours class_planned_hours class_routine class_shift class_weekdays cleared_attendance cleared_owed_mark closed_period
            closed_year club_answer club_hours comment contract_funding control_work control_work_request convenient_address course_offer
            course_pass course_period course_sign_up curriculum_entry curriculum_item debt_attempt debt_term discrepancy displaced_record
            door_press earlier_mark erased_pupil evening exit_alarm further_work gate_card gate_coverage gate_passage gate_silence
            gradebook_reminder home_period home_reason homework_done homework_limit homework_task homework_task_pupil interrupted_member
            lesson lesson_change lesson_copy lesson_link lesson_plan lesson_press lesson_release listed_phone load_handover
            load_handover_row mark mark_change mark_sum marks_stamp meal_cut_off meeting_number navigator_child new_class organisation
            owed_mark own_subject past_place period_opening personal_file plan_line plan_use planned_teacher presence_report presence_try
            programme programme_group programme_rating programme_time published_submission pupil_average pupil_birthday pupil_order quiz
            quiz_answer quiz_attempt quiz_extra_attempt quiz_list quiz_mark quiz_question remark removed_lesson report_copy result
            result_change risk_check roll_stamp room_capacity school_attendance school_days school_export school_export_piece school_hours
            school_letterhead school_words shift_change short_day sighting special_bell stale_average stale_mark_sum stale_presence
            stale_reminder study_application study_certificate study_contract study_form study_group study_group_member study_group_teacher
            subject_setting submission submission_check submission_content submission_file submission_review submission_setting
            submission_version suspended_seat teacher_sighting term term_risk term_standing till_purchase timetable_draft timetable_file
            timetable_line timetable_name timetable_norms timetable_run timetable_stamp town_year town_year_answer trip_place
            typed_certificate unusual_day variant_bell waiting_line week_count year_change
            """)
}
