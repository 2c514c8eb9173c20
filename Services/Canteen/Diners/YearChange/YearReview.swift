import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What the change of year has done to each class's meals, in counts. It names no child.
struct YearReview: Sendable {
    struct OfClass: Sendable {
        let record: ClassRecord
        var ration: ServedRation?
        /// Whether the change replaced the class's ration; `formerRation` is the one it had.
        var isCarried = false
        var formerRation: String?
        var requestsEnded = 0
        var requestsBegun = 0
        /// How many children's families had ordered a meal that is no longer free.
        var familyOrders = 0
        var ownRationsEnded = 0

        var needsLook: Bool { ration != nil || isCarried || requestsEnded + requestsBegun + familyOrders + ownRationsEnded > 0 }
    }

    let changed: ChangedYear
    /// The classes that the kitchen should review.
    let classes: [OfClass]

    /// Returns the review of a school's latest applied change of year; nil if there is none.
    static func of(_ school: UUID, in tx: borrowing Transaction) throws -> YearReview? {
        guard let changed = try ChangedYear.of(school, in: tx) else { return nil }
        let records = try Directory.classes(ofSchool: school, in: tx)
        var found = Dictionary(records.map { ($0.id, OfClass(record: $0)) }, uniquingKeysWith: { $1 })
        for (id, ration, shift) in try tx.rows(
            "select class_id, ration, shift from class_ration where school_id = \(school)", as: UUID.self, String.self, String.self)
        {
            found[id]?.ration = ServedRation(ration: ration, shift: shift)
        }
        for (id, former) in try tx.rows(
            """
            select c.class_id, c.ration_before from carried_ration c left join class_ration r on r.class_id = c.class_id
            where c.change_id = \(changed.id) and r.ration is not distinct from c.ration_after
            """, as: UUID.self, String?.self)
        {
            found[id]?.isCarried = true
            found[id]?.formerRation = former
        }
        for (id, what, count) in try tx.rows(counts(of: changed, at: school, in: records.map(\.id)), as: UUID.self, String.self, Int.self) {
            switch what {
            case "ended": found[id]?.requestsEnded = count
            case "begun": found[id]?.requestsBegun = count
            case "family": found[id]?.familyOrders = count
            default: found[id]?.ownRationsEnded = count
            }
        }
        return YearReview(changed: changed, classes: records.compactMap { found[$0.id] }.filter(\.needsLook))
    }

    private static func counts(of changed: ChangedYear, at school: UUID, in classes: [UUID]) -> SQL {
        let days = NewYearDays(from: changed.day)
        return """
            with free as materialized (
                select e.person_id, m.meal, max(e.until_on) as last_on
                from entitled e cross join unnest(e.category_meals) as m (meal)
                where e.school_id = \(school) and e.kind <> 'home' and e.from_on <= \(days.lessons)
                group by e.person_id, m.meal
            )
            select p.class_id, noted.what, count(distinct noted.person_id) as children
            from (
                select person_id, 'begun' as what from meal_wish
                where school_id = \(school) and is_standing and is_wanted and from_on >= \(changed.day)
                    and said_by = \(changed.id)
                union all
                select f.person_id, case w.side when 'class' then 'ended' else 'family' end from free f
                cross join lateral (
                    select distinct on (side) side, is_wanted, from_on from meal_wish
                    where person_id = f.person_id and meal = f.meal and is_standing and school_id = \(school)
                        and not is_dormant and said_by <> \(changed.id)
                    order by side, from_on desc
                ) w
                where f.last_on between \(days.spring) and \(days.lessons - 1) and w.is_wanted and w.from_on <= f.last_on
                union all
                select person_id, 'ration' from outgrown_ration where change_id = \(changed.id)
            ) noted join \(Directory.pupilsInClasses) p on p.person_id = noted.person_id
            where p.class_id = any(\(classes)) group by p.class_id, noted.what
            """
    }
}

extension YearReview.OfClass {
    /// A sentence for each thing to look at.
    func notes(_ visit: Visit) -> [String] {
        var ofRation: String?
        if isCarried, let name = ration?.ration, !name.isEmpty, name != formerRation {
            ofRation = visit.tr("The ration «%@» has come with the pupils.", name)
        } else if isCarried, let formerRation, formerRation != ration?.ration {
            ofRation = visit.tr("«%@» was the former pupils' ration: the class eats by its grade.", formerRation)
        } else if let ration {
            ofRation = visit.tr("Chosen for this class: %@.", ration.title)
        }
        return [
            ofRation,
            requestsEnded == 0
                ? nil : visit.tr("A free meal has ended, and the class's standing request with it (children: %@).", requestsEnded),
            familyOrders == 0
                ? nil : visit.tr("Families' own orders for a free meal have ended (children: %@).", familyOrders),
            requestsBegun == 0 ? nil : visit.tr("A standing request for a free meal has begun (children: %@).", requestsBegun),
            ownRationsEnded == 0 ? nil : visit.tr("An own ration for the former grade has ended (children: %@).", ownRationsEnded),
        ].compactMap(\.self)
    }
}
