import Service

extension NotifierService {
    /// Each table of Notifier with its file in a school's export, or the reason why it has none.
    static let exportInventory = ExportInventory(
        exported: [:],
        omitted: [
            .secrets: "push_device push_key access_letter phone_code",
            .personal: """
            message message_copy message_hours appeal appeal_entry letter_choice alert_choice alert_reader information_application
            evening evening_offer evening_meeting evening_released_meeting evening_wait confirmed_phone
            """,
            .records: """
            announcement announcement_reading news_story school_event
            trip trip_answer trip_contact trip_place trip_payment
            question question_answered question_unreached
            poll poll_answer
            """,
            .settings: "school_page sms_allowance",
            .working: """
            notice class_day lesson_record child_account child_dues paused_top_up contact digest staff_notice consent letter alert ping
            returned_address mail_domain turn absence_note homework_task homework_task_pupil staff_errand gate_confirmation known_card
            child_certificate school_hours published_menu child_average digest_due mail_relay mail_pause meal_category meal_entitlement
            unclear_return certificate_heard year_change class_word unusual_days_told mailed sms_month sms_fault sighting
            new_year_source new_year_fact new_year_letter home_days_told family_change busy_school busy_time open_submission coming_meals
            """,
        ])
}
