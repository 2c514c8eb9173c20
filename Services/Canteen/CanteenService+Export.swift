import Service

extension CanteenService {
    /// Each table of Canteen with its file in a school's export, or the reason why it has none.
    static let exportInventory = ExportInventory(
        exported: [
            "menus.csv": "menu meal dish",
            "prices.csv": "product",
            "categories.csv": "meal_category meal_rate",
            "rations.csv": "class_ration subsidy_ration",
            "free-meals.csv": "meal_entitlement",
            "diets.csv": "diet",
        ],
        omitted: [
            .personal: "child_bans ban child_ration former_child_ration complaint",
            .papers: """
            budget_part booked_month month_account month_person struck_day compensated_day corrected_day
            overpaid_compensation compensation_due opening_list opening_row
            """,
            .details: """
            sale attempt cash_sale drawer_count unknown_charge sale_difference double_charge repeated_meal
            uneaten_meal shift_count shift_review relayed_sale former_class_ration former_subsidy_ration
            """,
            .unfinished: "meal_wish replaced_wish menu_draft cycle_day caterer_day kept_menu year_change carried_ration outgrown_ration",
            .settings: "till order_rules offline_rules meal_break food_index town_category town_category_link price_decision",
            .working: """
            known_card account_hint absence_note absence known_subsidy price_list known_allowance known_refund
            menu_due booked_day booked_charge health_consent sales_comparison gate_day withdrawn_menu freed_meal
            noted_lesson class_lessons known_correction lapsed_giver home_day gate_confirmation portion_day coming_meals stale_order
            """,
        ])
}
