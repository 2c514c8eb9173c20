import Directory
import Events
import Lists
import Messaging

/// What Canteen keeps about people (ID-38), and what stays when one is forgotten.
enum WhatIsKept {
    static let book = KeptBook([
        KeptTable("known_card", about: ["person_id"], .deleted),
        KeptTable("account_hint", about: ["person_id"], isForGuardians: true, .deleted),
        KeptTable("known_allowance", about: ["person_id"], isForGuardians: true, .deleted),
        KeptTable("offline_rules", about: [], merely: ["set_by"], .kept("It says what may be lent without the network; whoever entered it is a number.")),
        KeptTable("meal_break", about: [], merely: ["set_by"], .kept("It says when a school feeds nobody; whoever entered it is a number.")),
        KeptTable("food_index", about: [], merely: ["changed_by"], .kept("It says where a school's site speaks of meals; whoever wrote it is a number.")),
        KeptTable("ban", about: ["person_id"], merely: ["set_by"], isForGuardians: true, .deleted),
        KeptTable("child_ration", about: ["person_id"], merely: ["set_by"], isForGuardians: true, .deleted),
        KeptTable("former_child_ration", about: ["person_id"], isForGuardians: true, .deleted),
        KeptTable("outgrown_ration", about: ["person_id"], merely: ["set_by"], isForGuardians: true, .deleted),
        KeptTable("carried_ration", about: [], merely: ["set_by"], .kept("It says what a class eats; whoever entered it is a number.")),
        KeptTable("known_subsidy", about: ["person_id"], isForGuardians: true, .deleted),
        KeptTable("meal_entitlement", about: ["person_id"], merely: ["entered_by"], isForGuardians: true, .deleted),
        KeptTable("budget_part", about: ["person_id"], isForGuardians: true, .kept("It is a document of the school's books; it names nobody.")),
        KeptTable("freed_meal", about: ["person_id"], isForGuardians: true, .deleted),
        KeptTable("subsidy_ration", about: [], merely: ["set_by"], .kept("It says what the children of a subsidy eat; whoever entered it is a number.")),
        KeptTable("class_ration", about: [], merely: ["set_by"], .kept("It says what a class eats; whoever entered it is a number.")),
        KeptTable("diet", about: ["person_id"], merely: ["said_by", "confirmed_by", "end_asked_by", "ended_by"], .deleted),
        KeptTable("health_consent", about: ["person_id"], .deleted),
        KeptTable("unknown_charge", about: ["person_id"], isForGuardians: true, .kept("It is a document of the school's books; it names nobody.")),
        KeptTable(
            "sale_difference", about: ["person_id"], merely: ["checked_by"], isForGuardians: true,
            .kept("It is a document of the school's books; it names nobody.")),
        KeptTable("booked_charge", about: ["person_id"], isForGuardians: true, .kept("It is a document of the school's books; it names nobody.")),
        KeptTable("known_refund", about: ["person_id"], isForGuardians: true, .kept("It is a document of the school's books; it names nobody.")),
        KeptTable("complaint", about: ["person_id"], merely: ["said_by", "answered_by"], isForGuardians: true, .deleted),
        KeptTable("absence", about: ["person_id"], isForGuardians: true, .deleted),
        KeptTable("absence_note", about: ["person_id"], hides: ["told_meals", "times_retold"], isForGuardians: true, .deleted),
        KeptTable("meal_wish", about: ["person_id"], merely: ["said_by"], isForGuardians: true, .deleted),
        KeptTable("coming_meals", about: ["person_id"], isForGuardians: true, .deleted),
        KeptTable("stale_order", about: ["person_id"], isForGuardians: true, .deleted),
        KeptTable("replaced_wish", about: ["person_id"], merely: ["said_by", "replaced_by"], isForGuardians: true, .deleted),
        KeptTable("lapsed_giver", about: ["person_id"], merely: ["giver_id"], isForGuardians: true, .deleted),
        KeptTable("home_day", about: ["person_id"], hides: ["subject_id"], .deleted),
        KeptTable("uneaten_meal", about: ["person_id"], .deleted),
        KeptTable("noted_lesson", about: ["person_id"], .deleted),
        KeptTable("month_person", about: ["person_id"], .blanked("name = ''")),
        KeptTable("month_account", about: ["person_id"], isForGuardians: true, .kept("It is a document of the school's books; it names nobody.")),
        KeptTable("struck_day", about: ["person_id"], merely: ["struck_by"], isForGuardians: true, .deleted),
        KeptTable("compensated_day", about: ["person_id"], isForGuardians: true, .blanked("document = '', reason = ''")),
        KeptTable(
            "corrected_day", about: ["person_id"], merely: ["corrected_by"], isForGuardians: true,
            .blanked("document = '', reason = ''")),
        KeptTable(
            "overpaid_compensation", about: ["person_id"], isForGuardians: true,
            .kept("It is a document of the school's books; it names nobody.")),
        KeptTable(
            "repeated_meal", about: [], merely: ["decided_by"],
            .kept("It says which sale repeated a meal; whoever decided about it is a number.")),
        KeptTable(
            "compensation_due", about: ["person_id"], isForGuardians: true,
            .kept("It is a document of the school's books; it names nobody.")),
        KeptTable("opening_list", about: [], merely: ["loaded_by"], .kept("It is a document of the school's books; it names nobody.")),
        KeptTable(
            "opening_row", about: ["person_id"], isForGuardians: true,
            .kept("It is a document of the school's books; a row that has its pupil names nobody.")),
        KeptTable("gate_day", about: ["person_id"], .deleted),
        KeptTable("menu_draft", about: [], merely: ["changed_by"], .kept("It is a menu; whoever wrote it is a number.")),
        KeptTable("order_rules", about: [], merely: ["set_by"], .kept("It says until when is ordered; whoever entered it is a number.")),
        ListTables.kept,
        KeptTable(
            "cash_sale", about: ["person_id"], merely: ["sold_by"], hides: ["basket", "portions"], isForGuardians: true,
            .kept("A sale is a document of the school's books; it names nobody.")),
        KeptTable(
            "drawer_count", about: [], merely: ["counted_by"],
            .kept("It is a document of the school's books; it names nobody.")),
        KeptTable("shift_count", about: [], merely: ["counted_by"], .kept("It is a document of the school's books; it names nobody.")),
        KeptTable("shift_review", about: [], merely: ["reviewed_by"], .kept("It is a document of the school's books; it names nobody.")),
        KeptTable("relayed_sale", about: [], merely: ["sent_by"], .kept("It is a document of the school's books; it names nobody.")),
        KeptTable("child_bans", about: ["person_id"], isForGuardians: true, .deleted),
        KeptTable(
            "sale", about: ["person_id"], merely: ["sold_by", "dismissed_by"],
            hides: ["basket", "portions", "benefit", "cash_parts", "dismissed_attempt"], isForGuardians: true,
            .kept("A sale is a document of the school's books; it names nobody.")),
    ])

    static let hearing = Hearing(
        queue: "canteen.erasures",
        [
            .each(PersonErased.self) { erased, tx, outbox in
                // Ledger has heard of them.
                try ChangeBans.forget(erased.event.personID, in: tx, outbox)
                try book.forget(erased.event.personID, in: tx)
            }
        ])
}
