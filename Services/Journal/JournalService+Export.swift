import Service

extension JournalService {
    /// Each table of Journal with its file in a school's export, or the reason why it has none.
    static let exportInventory = ExportInventory(
        exported: [
            "classes.csv": "study_group",
            "enrollments.csv": "study_group_member study_group_teacher",
            "demographics.csv": "pupil_birthday",
            "marks.csv": "mark further_work",
            "absences.csv": "attendance",
            "results.csv": "result",
            "corrections.csv": "mark_change result_change",
            "lessons.csv": "lesson",
            "homework.csv": "homework_task homework_task_pupil",
            "timetable.csv": "timetable_line class_shift",
            "class-hours.csv": "shift_change class_hours",
            "class-days.csv": "class_routine",
            "club-hours.csv": "club_hours",
            "bells.csv": "bell special_bell",
            "calendar.csv": "term unusual_day",
            "home-periods.csv": "home_period",
            "curricula.csv": "own_subject curriculum_entry study_form",
            "owed-marks.csv": "owed_mark",
            "debts.csv": "debt_attempt debt_term",
            "earlier-marks.csv": "earlier_mark",
            "course-passes.csv": "course_pass",
            "releases.csv": "lesson_release",
            "substitutions.csv": "lesson_change",
            "extended-day.csv": "door_press",
            "class-tests.csv": "control_work",
            "lesson-plans.csv": "lesson_plan plan_line",
            "achievements.csv": "achievement achievement_result achievement_section",
            "programmes.csv": "programme programme_group",
            "study-contracts.csv": "study_contract",
        ],
        omitted: [
            .secrets: "calendar_link lesson_link application_data child_certificate typed_certificate presence_try",
            .personal: """
            remark comment absence_note homework_done navigator_child convenient_address programme_rating pickup_permission
            submission submission_version submission_review submission_file submission_content
            """,
            .papers: "report_copy archive_year archive_class archive_volume archive_removal contract_funding",
            .unfinished: """
            waiting_line timetable_file timetable_draft timetable_run control_work_request study_application course_sign_up
            club_answer planned_teacher year_change new_class interrupted_member suspended_seat
            """,
            .teaching: """
            quiz quiz_question assigned_quiz assigned_quiz_pupil quiz_attempt quiz_answer quiz_extra_attempt quiz_mark
            quiz_list course_offer course_period
            """,
            .records: "absent_teacher lesson_copy load_handover closed_period period_opening closed_year",
            .settings: """
            submission_setting
            assessment_rule timetable_name timetable_norms bell_variant variant_bell short_day week_count homework_limit archive_terms
            organisation programme_time plan_use subject_setting town_year town_year_answer
            curriculum_item class_weekdays class_planned_hours blocked_hour room_capacity
            """,
            .working: """
            load_handover_row removed_lesson displaced_record trip_place evening busy_times
            class_day past_place gate_passage discrepancy term_standing meal_cut_off school_hours
            school_days calendar_event marks_stamp roll_stamp timetable_stamp pupil_average stale_average certificate_account
            certificate_terms school_words lesson_press gradebook_reminder stale_reminder pupil_order erased_pupil
            study_certificate archive_touch school_export school_export_piece term_risk risk_check personal_file listed_phone
            cleared_attendance cleared_owed_mark assignment_mark published_submission submission_check
            mark_sum stale_mark_sum school_letterhead till_purchase teacher_sighting presence_report stale_presence
            gate_card gate_silence gate_coverage attendance_check sighting exit_alarm home_reason meeting_number school_attendance
            """,
        ])
}
