import Directory

extension JournalService {
    /// What becomes of the rows of Journal's tables when the rights of the person who asked, gave or ordered end.
    static let givers: GiverBook = GiverBook([
        "absence_note": .lapses("AbsenceNote.limited cuts its days."),
        "pickup_permission": .lapses("PickupList leaves it out."),
        "study_application": .lapses("StudyApplication ends one that still waits."),
        "child_certificate": .lapses("CertificateProtection stops using what he has set."),
        "study_contract contract_funding application_data":
            .stands("The child learns under it until a guardian or the organisation ends the contract."),
        "convenient_address": .stands("It is the adult's own data or setting, and gives no right to a child."),
        "navigator_child": .stands("It is a fact about a person, and orders nothing."),
        "achievement programme_rating submission_version door_press": .isDone,
        """
        lesson mark remark comment lesson_change absent_teacher timetable_file control_work result result_change mark_change closed_period
        period_opening lesson_release owed_mark debt_attempt homework_task earlier_mark quiz assigned_quiz quiz_answer quiz_extra_attempt
        quiz_mark course_offer control_work_request lesson_press lesson_plan report_copy gradebook_reminder archive_terms archive_year
        archive_removal school_export load_handover home_period course_pass curriculum_entry submission_review cleared_owed_mark
        """: .isSchools,
    ])
}
