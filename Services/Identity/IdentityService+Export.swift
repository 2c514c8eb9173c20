import Service

extension IdentityService {
    /// Each table of Identity with its file in a school's export, or the reason why it has none.
    static let exportInventory = ExportInventory(
        exported: [
            "classes.csv": "class",
            "buildings.csv": "building",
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
            factor_ticket pin snils particulars terminal_visit api_key api_key_scope
            """,
            .papers: "certificate certificate_account certificate_decision",
            .unfinished: """
            invitation offered_grant role_offer deletion_request transfer transfer_part list_upload
            study_certificate_request year_change year_change_class year_change_teacher year_change_decision
            year_change_newcomer year_change_step year_change_role year_change_part list_completion
            """,
            .records: "audit audit_person api_key_use look merging rights_ending pickup_restriction",
            .settings: "school former_school_name school_wording data_policy bank_details terminal post_role caterer_admission",
            .working: "forgotten_number consent_lapse begun_day mail_setting machine_check closing_preview",
        ])
}
