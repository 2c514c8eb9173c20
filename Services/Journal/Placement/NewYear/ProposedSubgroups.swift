import Directory
import Events
import Foundation
import Kernel

/// Works out a new class's gradebooks, and who learns in each of its subgroups.
struct ProposedSubgroups {
    typealias Book = NewYearProposal.Book

    let proposal: NewYearProposal
    let one: NewYearProposal.NewClass

    /// Returns the class's gradebooks by subject and group. A subgroup has the teacher whom its pupils bring along.
    ///
    /// An accepted class is proposed only the pupils who lack a compulsory subject.
    func books() -> [Book] {
        var books: [Book] = taught()
        carryOver(into: &books)
        let divisions: [String: [Int]] = Dictionary(
            grouping: books.indices.filter { books[$0].group.kind == .subgroup && books[$0].hasLessons }
        ) { books[$0].subject }.filter { CompulsorySubject.isCompulsory($0.key, subgroups: $0.value.count) }
        if one.isTaken {
            let compulsory: Set<Int> = Set(divisions.values.joined())
            for index in books.indices where !compulsory.contains(index) { books[index].pupils = [] }
        }
        let hours = SubgroupHours(one.week.filter { proposal.groups[$0.group]?.kind == .subgroup })
        for subject in divisions.keys.sorted() { deal(into: divisions[subject] ?? [], of: &books, hours) }
        return books.filter { !(one.isTaken && $0.isNew && !$0.hasLessons) }.sorted(by: Self.precedes)
    }

    private static func precedes(_ one: Book, _ other: Book) -> Bool {
        func order(_ book: Book) -> (String, String, UUID) {
            (book.subject, book.group.kind == .wholeClass ? "" : book.group.title, book.group.id)
        }
        return order(one) < order(other)
    }

    private func book(_ group: ClassGroup, _ subject: String, hasLessons: Bool) -> Book {
        let members: Set<UUID> = group.kind == .subgroup ? proposal.members[group.id] ?? [] : []
        return Book(
            group: group, subject: subject, isNew: !proposal.founded.contains(group.id), hasLessons: hasLessons,
            members: one.pupils.map(\.id).filter(members.contains))
    }

    /// Returns a gradebook for each subject that the class learns.
    ///
    /// The subjects come from its week, with last year's appointments; else from the other classes of its grade.
    private func taught() -> [Book] {
        let id: UUID = one.record.id
        var all: [(group: ClassGroup, subject: String, hasLessons: Bool)] = one.week.compactMap { line in
            proposal.groups[line.group].map { ($0, line.subject, true) }
        }
        if !one.hasWeek {
            // Who was appointed to a subject that the week has is not its teacher by that alone.
            let inWeek: Set<String> = Set(all.map(\.subject))
            all += proposal.last.teachings.filter { $0.group.classIDs.contains(id) && !inWeek.contains($0.subject) }
                .map { ($0.group, $0.subject, false) }
        }
        if all.isEmpty, let whole = proposal.groups[id] {
            let others: [UUID] = proposal.parallel(of: one.record)
            all = proposal.last.teachings.filter { $0.group.classIDs.contains(where: others.contains) }
                .map { (whole, $0.subject, false) }
        }
        var known: [UUID: Set<String>] = [:]
        return all.filter { known[$0.group.id, default: []].insert($0.subject).inserted }
            .map { book($0.group, $0.subject, hasLessons: $0.hasLessons) }.sorted(by: Self.precedes)
    }

    /// Proposes that pupils who learned in one subgroup stay together, with their teacher.
    ///
    /// A subject that the class's week has keeps the week's groups; any other gets the pupils' own.
    private func carryOver(into books: inout [Book]) {
        let pupils: Set<UUID> = Set(one.pupils.map(\.id))
        let subjects: Set<String> = Set(books.map(\.subject))
        let sources: [UUID] = one.sources.map(\.id)
        let former: [ClassGroup] = proposal.groups.values.filter { group in
            group.kind == .subgroup && group.classIDs.contains(where: sources.contains)
                && !pupils.isDisjoint(with: proposal.last.members[group.id] ?? [])
        }.sorted { ($0.title, $0.id) < ($1.title, $1.id) }
        for old in former {
            guard let subject = old.subject, subjects.isEmpty || subjects.contains(subject) else { continue }
            let titles: [String] = former.filter { $0.subject == subject }.map { $0.title.lowercased() }
            guard let group = successor(of: old, subject, beside: titles, books) else { continue }
            if !books.contains(where: { $0.group.id == group.id }) {
                books.append(book(group, subject, hasLessons: false))
            }
            guard let index = books.firstIndex(where: { $0.group.id == group.id }) else { continue }
            let placed: Set<UUID> = Set(books.filter { $0.subject == subject }.flatMap { $0.members + $0.pupils })
            books[index].pupils += (proposal.last.members[old.id] ?? []).filter {
                pupils.contains($0) && !placed.contains($0)
            }
            let teacher: UUID? = proposal.last.teachers(of: subject, in: old.id).first(
                where: proposal.staffIDs.contains)
            books[index].teacher = books[index].teacher ?? teacher.map { ($0, .taughtPupils) }
        }
    }

    /// Returns the subgroup that takes the pupils of a former one; nil if the week has none for them.
    ///
    /// - Parameter titles: the titles of all former subgroups in the subject, in small letters.
    private func successor(of old: ClassGroup, _ subject: String, beside titles: [String], _ books: [Book])
        -> ClassGroup?
    {
        let inWeek: [ClassGroup] = books.filter { $0.subject == subject && $0.hasLessons }.map(\.group)
        let homes: [UUID] =
            old.classIDs.count == 1
            ? [one.record.id]
            : proposal.classes.filter { $0.sources.contains { old.classIDs.contains($0.id) } }.map(\.record.id)
        let own: [ClassGroup] =
            (inWeek.isEmpty ? proposal.groups.values.filter { Set($0.classIDs) == Set(homes) } : inWeek)
            .filter { $0.kind == .subgroup && $0.subject == subject }.sorted { ($0.title, $0.id) < ($1.title, $1.id) }
        let title: String = old.title.lowercased()
        if let same = own.first(where: { $0.title.lowercased() == title }) { return same }
        // Without a group of its title it takes the first whose title nobody brings along, in the order of both.
        let homeless: [String] = Set(titles).sorted().filter { title in !own.contains { $0.title.lowercased() == title }
        }
        let spare: [ClassGroup] = own.filter { !titles.contains($0.title.lowercased()) }
        let gender: Gender? = UnplacedPupils.gender(of: old.title)
        if own.contains(where: { UnplacedPupils.gender(of: $0.title) != nil }) {
            return spare.first { gender != nil && UnplacedPupils.gender(of: $0.title) == gender }
        }
        if let kept = homeless.firstIndex(of: title).flatMap({ spare.dropFirst($0).first }) { return kept }
        guard inWeek.isEmpty else { return nil }
        return ClassGroup(madeBy: proposal.change.id, title: old.title, subject: subject, classIDs: homes)
    }

    /// Gives a subgroup of a compulsory subject to each pupil who has none and is free at its hours.
    ///
    /// An empty division is dealt in equal parts by surname; otherwise the smallest group takes the pupil. Titles that
    /// name a gender are followed.
    private func deal(into division: [Int], of books: inout [Book], _ hours: SubgroupHours) {
        var own: [UUID: Set<UUID>] = [:]
        for book in books { for pupil in book.members + book.pupils { own[pupil, default: []].insert(book.group.id) } }
        let ids: [UUID] = division.map { books[$0].group.id }
        let genders: [Gender?] = division.map { UnplacedPupils.gender(of: books[$0].group.title) }
        let outside: [ChildRecord] = one.pupils.filter { own[$0.id]?.isDisjoint(with: ids) ?? true }
        for (place, pupil) in outside.enumerated() {
            let possible: [Int] = division.indices.filter { index in
                (pupil.gender == nil || genders[index] == nil || genders[index] == pupil.gender)
                    && hours.isFree(for: ids[index], beside: own[pupil.id] ?? [])
            }
            let part: Int = place * division.count / outside.count
            let sizes: [Int] = division.map { books[$0].members.count + books[$0].pupils.count }
            let isEven: Bool = outside.count == one.pupils.count && possible.contains(part)
            guard let chosen = isEven ? part : possible.min(by: { sizes[$0] < sizes[$1] }) else { continue }
            books[division[chosen]].pupils.append(pupil.id)
        }
    }
}
