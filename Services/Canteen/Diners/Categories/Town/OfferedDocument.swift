import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A document for a municipality's category that a pupil had at his former school, as his new school is offered it.
///
/// An offer is computed and never stored, so it pays for nothing until the new school confirms it.
struct OfferedDocument: Sendable {
    /// An offer as the page of categories lists it.
    struct Row: Encodable, Sendable, Equatable {
        let id: UUID
        let pupil: String
        let category: String
        let details: String
    }

    /// The former school's document.
    let document: MealEntitlement
    /// The new school's category that follows the same category of the municipality.
    let category: MealCategory
    /// The day of the move, or the document's first day if that is later.
    let from: Day

    /// Returns the offers to a school in one statement, which a school outside a municipality does not need.
    static func all(to school: SchoolRecord, on today: Day, in tx: borrowing Transaction) throws -> [OfferedDocument] {
        guard let town: UUID = school.municipalityID else { return [] }
        let stays: SQL = "stay_with_grade where person_id = e.person_id and not is_coming and coalesce(from_on <= until_on, true)"
        let found: [OfferedDocument?] = try tx.records(
            """
            select \(MealCategory.columns), e.id as document_id, e.category_id as former_category_id, e.school_id as former_school_id,
                e.person_id, e.document_kind, e.document_number, e.valid_from as first_day, e.valid_until as last_day, here.arrival,
                here.grade
            from \(Directory.pupilsWithZones) pupil
            cross join lateral (
                select * from meal_entitlement
                where person_id = pupil.person_id and school_id <> \(school.id) and not ended and not is_stopped
                    and coalesce(valid_until, \(today)) >= \(today) offset 0
            ) e
            cross join lateral (
                select category.* from town_category_link former
                join town_category town on town.id = former.town_category_id and town.municipality_id = \(town)
                join town_category_link own on own.town_category_id = town.id and own.school_id = \(school.id)
                join meal_category category on category.id = own.category_id
                where former.category_id = e.category_id and not category.ended offset 0
            ) c
            cross join lateral (
                select school_id, until_on from \(stays) and school_id <> \(school.id) order by until_on desc limit 1
            ) gone
            cross join lateral (
                select coalesce((array_agg(from_on order by until_on))[1], gone.until_on + 1) as arrival,
                    (array_agg(grade order by until_on desc))[1] as grade
                from \(stays) and coalesce(until_on, 'infinity') > gone.until_on
            ) here
            where pupil.school_id = \(school.id) and gone.school_id = e.school_id and here.grade is not null
                and exists (
                    select from \(Directory.placements(inMunicipality: town)) placed
                    where placed.school_id = e.school_id and gone.until_on between placed.from_on and placed.until_on offset 0)
                and not exists (
                    select from (select * from meal_entitlement where person_id = e.person_id offset 0) entered
                    where entered.category_id = c.id and entered.valid_from <= coalesce(e.valid_until, 'infinity')
                        and greatest(entered.valid_from, coalesce(entered.valid_until, 'infinity')) >= greatest(e.valid_from, here.arrival))
            """
        ) { row in
            let category: MealCategory = try MealCategory.read(row)
            let arrival: Day = try row["arrival"]
            let document: MealEntitlement = try MealEntitlement(
                id: row["document_id"], categoryID: row["former_category_id"], schoolID: row["former_school_id"],
                personID: row["person_id"], documentKind: row["document_kind"], documentNumber: row["document_number"],
                validFrom: row["first_day"], validUntil: row["last_day"])
            let from: Day = max(document.validFrom, arrival)
            guard school.municipality(on: arrival) == town, today <= category.validUntil ?? today, from <= document.lastDay,
                try category.isFor(grade: row["grade"], since: today)
            else { return nil }
            return OfferedDocument(document: document, category: category, from: from)
        }
        return found.compactMap(\.self)
    }

    /// Returns the rows of some offers, by the pupils' names.
    static func rows(of offers: [OfferedDocument], _ visit: Visit, in tx: borrowing Transaction) throws -> [Row] {
        guard !offers.isEmpty else { return [] }
        let children: [ChildRecord] = try Directory.children(Set(offers.map(\.document.personID)).sorted(), in: tx)
        let schools: [SchoolRecord] = try Directory.schools(Set(offers.map(\.document.schoolID)).sorted(), in: tx)
        let rows: [(from: Day, row: Row)] = offers.compactMap { offer in
            let former: String = schools.first { $0.id == offer.document.schoolID }?.name ?? ""
            return children.first { $0.id == offer.document.personID }.map { (offer.from, offer.row(of: $0, comingFrom: former, visit)) }
        }
        return rows.sorted { ($0.row.pupil, $0.from, $0.row.id.text) < ($1.row.pupil, $1.from, $1.row.id.text) }.map(\.row)
    }

    private func row(of child: ChildRecord, comingFrom formerSchool: String, _ visit: Visit) -> Row {
        let number: String = document.documentNumber.isEmpty ? "" : "№\u{a0}\(document.documentNumber)"
        let paper: String = [document.documentKind, number].filter { !$0.isEmpty }.joined(separator: " ")
        let first: String = visit.format.date(from, thisYear: 0)
        let term: String =
            document.validUntil.map { visit.tr("holds here from %@ to %@", first, visit.format.date($0, thisYear: 0)) }
            ?? visit.tr("holds here from %@, with no last day", first)
        let pupil: [String?] = [child.name?.full ?? child.pupilCode, child.className?.text]
        return Row(
            id: document.id, pupil: pupil.compactMap(\.self).joined(separator: ", "), category: category.title,
            details: [paper, formerSchool, term].filter { !$0.isEmpty }.joined(separator: " · "))
    }
}
