import Service

extension AccessService {
    /// Each table of Access with its file in a school's export, or the reason why it has none.
    static let exportInventory = ExportInventory(
        exported: [
            "cards.csv": "card",
            "catalogue.csv": "library_book library_copy",
            "loans.csv": "library_loan",
            "passages-": "passage",
        ],
        omitted: [
            .personal: "leave_permission",
            .details: "raw_reading reading swept_reading refusal ended_passage device_message",
            .unfinished: "waiting_card year_change waiting_batch parked_batch",
            .records: """
            visitor visit fire_mode roll_call_start roll_call_tick roll_call_expected roll_call_sighted passage_correction device_silence
            """,
            .settings: "device terminal_user library_rules wardrobe spare_card visitor_rules early_leave_rule",
            .working: """
            presence library_leaver wardrobe_coat list_change list_school list_user allow_list allow_list_version own_list own_list_card
            allow_list_entry list_delivery unsent_gate_mode class_hours noted_absence controller_memory
            former_card_status uptime trip_place noted_attendance noted_pickup alone_permission
            gate_progress gate_confirmation reading_checkpoint presence_report noted_presence silent_school_day
            """,
        ])
}
