import Directory

extension CanteenService {
    /// What becomes of the rows of Canteen's tables when the rights of the person who asked, gave or ordered end.
    static let givers: GiverBook = GiverBook([
        "meal_wish replaced_wish lapsed_giver":
            .lapses("WhenRightsOrPlacesChange voids his orders for the days that are still open."),
        "ban diet": .protectsChild,
        "complaint": .stands("It is about the child's meal, and its answer goes to the present guardians."),
        "opening_list": .isSchools,
        "sale cash_sale relayed_sale": .isDone,
        """
        class_ration order_rules menu_draft subsidy_ration offline_rules meal_break food_index sale_difference meal_entitlement struck_day
        carried_ration child_ration outgrown_ration corrected_day repeated_meal drawer_count shift_count shift_review
        """: .isSchools,
    ])
}
