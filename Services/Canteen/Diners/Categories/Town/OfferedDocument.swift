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

    private struct Candidate {
        let document: MealEntitlement
        /// The new school's category that follows the same category of the municipality.
        let categoryID: UUID
        let municipalityID: UUID
        /// The terms of the documents that the new school has entered for him in that category, deleted ones included.
        let entered: [ClosedRange<Day>]
    }

    /// The former school's document.
    let document: MealEntitlement
    let formerSchool: String
    let category: MealCategory
    let child: ChildRecord
    /// The day of the move, or the document's first day if that is later.
    let from: Day

    /// Returns the offers to a school, by the pupils' names. It needs one statement if no pupil has come with a document.
    ///
    /// - Parameter categories: the school's categories.
    static func all(to school: SchoolRecord, among categories: [MealCategory], on today: Day, in tx: borrowing Transaction) throws
        -> [OfferedDocument]
    {
        let candidates: [Candidate] = try candidates(for: school.id, on: today, in: tx)
        guard !candidates.isEmpty else { return [] }
        let pupils: [UUID] = Array(Set(candidates.map(\.document.personID)))
        let stays: [UUID: [ClassStay]] = Dictionary(grouping: try Directory.stays(ofPupils: pupils, in: tx), by: \.personID)
        let children: [ChildRecord] = try Directory.children(pupils, in: tx)
        let schools: [SchoolRecord] = try Directory.schools(Array(Set(candidates.map(\.document.schoolID))), in: tx)
        let offers: [OfferedDocument] = candidates.compactMap { candidate -> OfferedDocument? in
            let document: MealEntitlement = candidate.document
            guard let child = children.first(where: { $0.id == document.personID }), child.schoolID == school.id, !child.hasLeft,
                let move = lastMove(in: stays[child.id] ?? [], to: school.id), move.school == document.schoolID,
                let former = schools.first(where: { $0.id == move.school }),
                former.municipality(on: move.lastDay) == candidate.municipalityID,
                school.municipality(on: move.arrival) == candidate.municipalityID,
                let category = categories.first(where: { $0.id == candidate.categoryID }), today <= category.validUntil ?? today,
                let grade = child.className?.grade, category.isFor(grade: grade, since: today)
            else { return nil }
            let from: Day = max(document.validFrom, move.arrival)
            guard from <= document.lastDay, !candidate.entered.contains(where: { $0.overlaps(from...document.lastDay) }) else { return nil }
            return OfferedDocument(document: document, formerSchool: former.name, category: category, child: child, from: from)
        }
        return offers.sorted { ($0.pupilName, $0.from, $0.document.id.text) < ($1.pupilName, $1.from, $1.document.id.text) }
    }

    func row(_ visit: Visit) -> Row {
        let number: String = document.documentNumber.isEmpty ? "" : "№\u{a0}\(document.documentNumber)"
        let paper: String = [document.documentKind, number].filter { !$0.isEmpty }.joined(separator: " ")
        let first: String = visit.format.date(from, thisYear: 0)
        let term: String =
            document.validUntil.map { visit.tr("holds here from %@ to %@", first, visit.format.date($0, thisYear: 0)) }
            ?? visit.tr("holds here from %@, with no last day", first)
        return Row(
            id: document.id, pupil: [pupilName, child.className?.text].compactMap(\.self).joined(separator: ", "), category: category.title,
            details: [paper, formerSchool, term].filter { !$0.isEmpty }.joined(separator: " · "))
    }

    private var pupilName: String { child.name?.full ?? child.pupilCode }

    /// Returns the school from which a pupil came, his last day there, and his first day at this one.
    private static func lastMove(in stays: [ClassStay], to school: UUID) -> (school: UUID, lastDay: Day, arrival: Day)? {
        guard let place = stays.lastIndex(where: { $0.schoolID != school }), place + 1 < stays.count, let last = stays[place].until else {
            return nil
        }
        return (stays[place].schoolID, last, stays[place + 1].from ?? last + 1)
    }

    /// Returns the valid documents that the school's pupils have at other schools, in a category that both schools follow.
    private static func candidates(for school: UUID, on today: Day, in tx: borrowing Transaction) throws -> [Candidate] {
        try tx.records(
            """
            select e.id, e.category_id, e.school_id, e.person_id, e.document_kind, e.document_number, e.valid_from, e.valid_until,
                link.own_id, link.municipality_id, entered.firsts, entered.lasts
            from (select distinct person_id from stay_with_grade where school_id = \(school) and not is_coming) pupil
            cross join lateral (
                select * from meal_entitlement
                where person_id = pupil.person_id and school_id <> \(school) and not ended and not is_stopped
                    and coalesce(valid_until, \(today)) >= \(today) offset 0
            ) e
            cross join lateral (
                select own.category_id as own_id, town.municipality_id from town_category_link former
                join town_category_link own on own.town_category_id = former.town_category_id and own.school_id = \(school)
                join town_category town on town.id = former.town_category_id
                where former.category_id = e.category_id offset 0
            ) link
            cross join lateral (
                select coalesce(array_agg(valid_from order by id), '{}') as firsts,
                    coalesce(array_agg(coalesce(valid_until, \(Day.range.upperBound)) order by id), '{}') as lasts
                from (select * from meal_entitlement where person_id = e.person_id offset 0) known where category_id = link.own_id
            ) entered
            """
        ) { row in
            let document: MealEntitlement = try MealEntitlement(
                id: row["id"], categoryID: row["category_id"], schoolID: row["school_id"], personID: row["person_id"],
                documentKind: row["document_kind"], documentNumber: row["document_number"], validFrom: row["valid_from"],
                validUntil: row["valid_until"])
            return try Candidate(
                document: document, categoryID: row["own_id"], municipalityID: row["municipality_id"],
                entered: zip(row["firsts", as: [Day].self], row["lasts", as: [Day].self]).map { $0...max($0, $1) })
        }
    }
}
