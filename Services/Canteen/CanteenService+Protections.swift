import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Web

extension CanteenService {
    /// The acts that a restore applies again. The triggers named `protects` record them.
    static let protections: ProtectionBook = ProtectionBook(
        [
            Protection(
                "allergy-or-diet-recorded", in: "diet", listedFor: .confirmDiets,
                advice: { act, visit in try act.details(as: DietEntry.self).advice(visit) },
                apply: { act, tx, _ in
                    let entry: DietEntry = try act.details(as: DietEntry.self)
                    try ChangeDiets(child: knownChild(of: act, in: tx), by: entry.by, isNurse: entry.isByNurse)
                        .say(act.subjectID(), entry.isAllergy ? .allergy : .diet, entry.what, until: entry.until, in: tx, at: act.at)
                }),
            Protection("allergy-or-diet-confirmed", in: "diet") { act, tx, _ in
                try ChangeDiets(child: act.person(), by: act.details(as: Confirmation.self).by, isNurse: true)
                    .confirm(act.subjectID(), in: tx, at: act.at)
            },
            Protection(
                "buffet-ban", in: "ban child_bans", listedFor: .managePeople,
                advice: { _, visit in visit.tr("A ban in the buffet is lost. Ask the family to set it again.") },
                apply: { act, tx, outbox in
                    let ban: BanEntry = try act.details(as: BanEntry.self)
                    try ChangeBans(child: knownChild(of: act, in: tx), change: .set(Ban(scope: ban.scope, name: ban.name)), by: ban.by)
                        .run(in: tx, outbox, at: act.at)
                }),
            Protection("product-labelled", in: "product") { act, tx, _ in
                try addAllergens(of: act, to: "product", where: "id = \(act.subjectID())", in: tx)
            },
            Protection("dish-labelled", in: "dish") { act, tx, _ in
                let dish: LabelEntry = try act.details(as: LabelEntry.self)
                try addAllergens(of: act, to: "dish", where: "meal_id = \(dish.meal) and name = \(dish.title)", in: tx)
            },
            Protection("till-retired", in: "till") { act, tx, outbox in
                do {
                    try EndTill(till: act.subjectID()).run(in: tx, outbox: outbox)
                } catch TillRefused.noTill {
                    // A till that the backup does not know sells nothing.
                }
            },
            Protection("copy-of-blocked-card", in: "known_card") { act, tx, _ in
                try tx.execute("update known_card set status = 'blocked' where id = \(try act.subjectID()) and status <> 'ended'")
            },
            // An added row has the version 0, so any state from Identity replaces it.
            Protection("copy-of-withdrawn-consent", in: "health_consent") { act, tx, _ in
                try tx.execute(
                    """
                    insert into health_consent (person_id, holds, version, is_given) values (\(act.person()), false, 0, false)
                    on conflict (person_id) do update set holds = false, is_given = false
                    """)
            },
        ],
        protectingNobody: """
            absence absence_note account_hint attempt booked_charge booked_day booked_month budget_part carried_ration cash_sale caterer_day
            child_ration class_lessons class_ration coming_meals compensated_day compensation_due complaint corrected_day cycle_day
            double_charge drawer_count food_index former_child_ration former_class_ration former_subsidy_ration freed_meal gate_confirmation
            gate_day home_day kept_menu known_allowance known_correction known_refund known_subsidy lapsed_giver meal meal_break
            meal_category meal_entitlement meal_rate meal_wish menu menu_draft menu_due month_account month_person noted_lesson
            offline_rules opening_list opening_row order_rules outgrown_ration overpaid_compensation portion_day price_decision price_list
            relayed_sale repeated_meal replaced_wish sale sale_difference sales_comparison shift_count shift_review stale_order struck_day
            subsidy_ration town_category town_category_link uneaten_meal unknown_charge withdrawn_menu year_change
            """)

    private struct DietEntry: Decodable {
        let kind: String
        let what: String
        let until: Day?
        let by: UUID
        let isByNurse: Bool
        /// Whether the family has since withdrawn its consent to health data.
        let isHidden: Bool

        var isAllergy: Bool { kind == Diet.Kind.allergy.rawValue }

        func advice(_ visit: Visit) -> String {
            if isHidden { return visit.tr("An entry about health is lost, and its consent is withdrawn. Talk to the family.") }
            return isAllergy ? visit.tr("Record the allergy again: %@.", what) : visit.tr("Record the diet again: %@.", what)
        }
    }

    private struct Confirmation: Decodable {
        let by: UUID
    }

    private struct BanEntry: Decodable {
        let scope: BanScope
        let name: String
        let by: UUID
    }

    private struct LabelEntry: Decodable {
        let title: String
        let label: String
        /// Nil for a product.
        let meal: UUID?
    }

    /// Adds a later label's allergens to the backup's label of the same food, and takes none away.
    private static func addAllergens(of act: ProtectiveAct, to table: SQL, where isMeant: SQL, in tx: borrowing Transaction) throws {
        let later: FoodLabel = FoodLabel(try act.details(as: LabelEntry.self).label)
        for text in try tx.rows("select allergens from \(table) where \(isMeant)", as: String.self) {
            let joined: String = FoodLabel(text).adding(later).text
            try tx.execute("update \(table) set allergens = \(joined) where \(isMeant) and allergens = \(text)")
        }
    }

    /// Throws for a pupil whom the backup does not know: entered anew, he may get another identifier.
    private static func knownChild(of act: ProtectiveAct, in tx: borrowing Transaction) throws -> UUID {
        guard let child: ChildRecord = try Directory.child(act.person(), in: tx) else { throw Protection.Inapplicable() }
        return child.id
    }
}
