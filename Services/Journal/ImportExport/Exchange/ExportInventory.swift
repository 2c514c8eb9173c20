/// Every table of a service: exported, or left out with a reason that the export page shows (EX-3).
///
/// The lists of all services stand here because this page speaks for all. A test compares each with its schema.
struct ExportInventory: Sendable {
    /// The names of the tables, with blanks between them, by the file that has their data or the start of its name.
    let exported: [String: String]
    /// The names of the other tables. A star stands for any ending.
    let omitted: [ExportOmission: String]

    /// The reasons that some service gives, in the order of the page.
    static var omissions: [ExportOmission] {
        let all: [ExportInventory] = [shared, identity, journal, canteen, access, ledger, notifier]
        return ExportOmission.allCases.filter { reason in all.contains { $0.omitted[reason] != nil } }
    }

    /// The tables that the shared modules bring into a service.
    static let shared: ExportInventory = ExportInventory(
        exported: [:],
        omitted: [
            .teaching: "attached_file attached_content",
            .unfinished: "brought_list list_loading",
            .settings: "list_column",
            .working: """
            directory_* web_* migration living_text outbox inbox attempted owner_epoch republished backup_outcome
            database_history database_heartbeat peer needed_state
            """,
        ])

    static let identity: ExportInventory = ExportInventory(
        exported: [
            "classes.csv": "class",
            "pupils.csv": "person pupil list_number",
            "guardians.csv": "guardianship contact",
            "staff.csv": "role_held",
            "orders.csv": "pupil_order order_line",
            "alphabetical-book.csv": "book_entry former_name",
            "consents.csv": "consent",
            "consent-texts.csv": "consent_text",
            "contracts.csv": "contract",
            "past-classes.csv": "past_class",
            "study-certificates.csv": "study_certificate",
        ],
        omitted: [
            .secrets: """
            login session renewal device password_ticket signing_key guess letter_token second_factor recovery_code
            factor_ticket pin snils particulars terminal_visit
            """,
            .papers: "certificate certificate_account certificate_decision",
            .unfinished: """
            invitation offered_grant role_offer deletion_request transfer transfer_part list_upload
            study_certificate_request year_change year_change_class year_change_teacher year_change_decision
            year_change_newcomer year_change_step year_change_role year_change_part list_completion
            """,
            .records: "audit look merging",
            .settings: "school school_wording bank_details terminal post_role",
            .working: "forgotten_number",
        ])

    static let journal: ExportInventory = ExportInventory(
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
            "club-hours.csv": "club_hours",
            "bells.csv": "bell special_bell",
            "calendar.csv": "term unusual_day",
            "owed-marks.csv": "owed_mark",
            "debts.csv": "debt_attempt debt_term",
            "earlier-marks.csv": "earlier_mark",
            "releases.csv": "lesson_release",
            "substitutions.csv": "lesson_change",
            "class-tests.csv": "control_work",
            "lesson-plans.csv": "lesson_plan plan_line",
            "achievements.csv": "achievement achievement_result achievement_section",
            "programmes.csv": "programme programme_group",
            "study-contracts.csv": "study_contract",
        ],
        omitted: [
            .secrets: "calendar_link application_data child_certificate typed_certificate presence_try",
            .personal: "remark comment absence_note homework_done navigator_child convenient_address programme_rating",
            .papers: "report_copy archive_year archive_class archive_volume archive_removal contract_funding",
            .unfinished: """
            waiting_line timetable_file control_work_request study_application course_sign_up
            club_answer planned_teacher year_change new_class
            """,
            .teaching: """
            quiz quiz_question assigned_quiz assigned_quiz_pupil quiz_attempt quiz_answer quiz_extra_attempt quiz_mark
            quiz_list course_offer course_period
            """,
            .records: "absent_teacher closed_period period_opening closed_year",
            .settings: """
            assessment_rule timetable_name bell_variant variant_bell short_day week_count homework_limit archive_terms
            organisation programme_time plan_use
            """,
            .working: """
            trip_place
            timetable_slot class_day past_place gate_passage discrepancy term_standing meal_cut_off school_hours
            school_days calendar_event marks_stamp timetable_stamp pupil_average stale_average certificate_account
            certificate_terms school_words lesson_press gradebook_reminder stale_reminder pupil_order erased_pupil
            study_certificate archive_touch school_export school_export_piece term_risk risk_check personal_file
            mark_sum stale_mark_sum
            """,
        ])

    static let canteen: ExportInventory = ExportInventory(
        exported: [
            "menus.csv": "menu meal dish",
            "prices.csv": "product",
            "categories.csv": "meal_category meal_rate",
            "rations.csv": "class_ration subsidy_ration",
            "free-meals.csv": "meal_entitlement",
            "diets.csv": "diet",
        ],
        omitted: [
            .personal: "child_bans ban child_ration complaint",
            .papers: """
            budget_part booked_month month_account month_person struck_day compensated_day corrected_day
            overpaid_compensation compensation_due
            """,
            .details: """
            sale attempt cash_sale drawer_count unknown_charge sale_difference double_charge repeated_meal
            uneaten_meal
            """,
            .unfinished: "meal_wish menu_draft cycle_day year_change carried_ration outgrown_ration",
            .settings: "till order_rules offline_rules meal_break food_index",
            .working: """
            known_card account_hint absence_note absence known_subsidy price_list known_allowance known_refund
            menu_due booked_day booked_charge health_consent sales_comparison gate_day withdrawn_menu freed_meal
            noted_lesson class_lessons known_correction
            """,
        ])

    static let access: ExportInventory = ExportInventory(
        exported: [
            "cards.csv": "card",
            "catalogue.csv": "library_book library_copy",
            "loans.csv": "library_loan",
            "passages-": "passage",
        ],
        omitted: [
            .personal: "leave_permission",
            .details: "raw_reading reading swept_reading refusal ended_passage device_message",
            .unfinished: "waiting_card year_change",
            .records: "visitor visit fire_mode roll_call_start roll_call_tick passage_correction device_silence",
            .settings: "device terminal_user library_rules wardrobe spare_card visitor_rules early_leave_rule",
            .working: """
            presence library_leaver wardrobe_coat list_change list_school list_user allow_list allow_list_version
            allow_list_entry list_delivery unsent_gate_mode class_hours noted_absence controller_memory
            former_card_status uptime trip_place
            """,
        ])

    static let ledger: ExportInventory = ExportInventory(
        exported: [
            "accounts.csv": "account meals_account",
            "entries.csv": "transfer entry receipt",
            "subsidies.csv": "subsidy",
            "cash.csv": "cash_movement",
            "subscriptions.csv": "subscription",
            "unpaid-services.csv": "service_due",
            "cash-outs.csv": "cash_out",
            "compensations.csv": "compensation",
            "supplier-payments.csv": "supplier_payment",
        ],
        omitted: [
            .secrets: "card_shop auto_top_up payout_order",
            .personal: "limit_change",
            .papers: """
            budget_part closed_month correction provider_order certificate certificate_cap certificate_regulation
            chosen_programme certificate_account certificate_claim certificate_command certificate_register
            certificate_terms certificate_rate funding_budget funding funding_month funding_movement funding_refund
            closed_register closed_register_line register_payment
            """,
            .details: """
            trip_place trip_refund
            charge refund_request desk_day partner_payment partner_conflict partner_cancel register_day register_line
            register_decision statement_payment card_payment card_refund card_difference card_advance card_offset
            auto_debit
            """,
            .unfinished: "year_change carried_service",
            .settings: """
            school_books partner card_terms bank_details desk_keeper provider paid_service service_price meal_signers
            supply_party register_party school_shop first_shop
            """,
            .working: """
            organisation_movement organisation_balance allowance school_calendar known_bans known_till rolled_charges
            booked_day books_check subsidy_review certificate_told meal_category meal_entitlement told_month
            supplier_paid desk_transfer meal_transfer account_to_recount shop_standing card_recheck card_comparison
            organisation_entry
            """,
        ])

    static let notifier: ExportInventory = ExportInventory(
        exported: [:],
        omitted: [
            .secrets: "push_device push_key access_letter",
            .personal: """
            message message_copy appeal appeal_entry letter_choice alert_choice alert_reader information_application
            evening evening_offer evening_meeting evening_wait
            """,
            .records: """
            announcement announcement_reading news_story school_event
            trip trip_answer trip_contact trip_place trip_payment
            question question_answered
            poll poll_answer
            """,
            .settings: "school_page",
            .working: """
            notice class_day lesson_record child_account contact digest staff_notice consent letter alert ping
            returned_address mail_domain turn absence_note homework_task homework_task_pupil staff_errand
            child_certificate school_hours published_menu child_average digest_due mail_relay mail_pause
            unclear_return certificate_heard year_change class_word unusual_days_told mailed
            new_year_source new_year_fact new_year_letter
            """,
        ])
}
