import Directory
import Events
import Foundation
import Kernel

/// Works out the teacher and the lesson plan of each gradebook of a new year.
struct ProposedTeachers {
    typealias Book = NewYearProposal.Book
    private typealias Named = (id: UUID, reason: Book.Reason)

    let proposal: NewYearProposal

    /// Returns the gradebooks with their teachers and plans. An accepted class is proposed none.
    ///
    /// - Parameter bare: the gradebooks of each of the proposal's classes, in their order.
    func named(_ bare: [[Book]]) -> [[Book]] {
        var all: [[Book]] = zip(proposal.classes, bare).map { proposed($1, of: $0) }
        // Whom the school has replaced is not offered another class for that.
        var busy: Set<UUID> = Set(all.joined().compactMap(\.teacher?.id))
        for (place, one) in proposal.classes.enumerated() {
            for index in all[place].indices {
                let entered = proposal.entered(all[place][index].group.id, all[place][index].subject)
                busy.formUnion(entered.teachers)
                if one.isTaken { all[place][index].plan = nil }
                guard one.isTaken || !entered.teachers.isEmpty else { continue }
                all[place][index].teacher = entered.teachers.first.map { ($0, entered.reason) }
            }
        }
        for teacher in proposal.lastYearsTeachers where !busy.contains(teacher) { employ(teacher, in: &all) }
        relieve(&all)
        return all
    }

    /// Hands an overloaded teacher's gradebooks of pupils who are new to him to colleagues of the same subject.
    private func relieve(_ all: inout [[Book]]) {
        let places: [(place: Int, index: Int)] = all.indices.flatMap { place in all[place].indices.map { (place, $0) } }
        let shares: [TeacherLoads.Share] = places.map { place, index in
            let one: NewYearProposal.NewClass = proposal.classes[place]
            let book: Book = all[place][index]
            // A group of several classes stands among the gradebooks of each.
            let isCounted: Bool = book.group.classIDs.first == one.record.id
            let hours: Int = one.week.count { $0.group == book.group.id && $0.subject == book.subject }
            let isMovable: Bool = book.teacher?.reason == .taughtGrade && book.group.classIDs.count == 1
            return TeacherLoads.Share(
                schoolClass: one.record.id, hours: isCounted ? hours : 0, teacher: book.teacher?.id,
                colleagues: isMovable ? colleagues(for: book, of: one, beside: all[place]) : [])
        }
        for ((place, index), teacher) in zip(places, TeacherLoads.relieved(shares)) {
            if let teacher, teacher != all[place][index].teacher?.id { all[place][index].teacher = (teacher, .hasTime) }
        }
    }

    /// Returns who taught a subject at the class's level of school, and has no other group of it in this class.
    private func colleagues(for book: Book, of one: NewYearProposal.NewClass, beside books: [Book]) -> [UUID] {
        let isPrimary: Bool = one.record.name.grade <= 4
        let beside: [UUID] = books.filter { $0.subject == book.subject }.compactMap(\.teacher?.id)
        return proposal.records.filter { ($0.name.grade <= 4) == isPrimary }
            .flatMap { proposal.last.teachers(of: book.subject, in: $0.id) }.withoutRepeats
            .filter { proposal.staffIDs.contains($0) && !beside.contains($0) }
    }

    /// Teachers of the primary school do not follow their pupils into the fifth grade, and the subgroups of one subject
    /// get different teachers where there are several.
    private func proposed(_ books: [Book], of one: NewYearProposal.NewClass) -> [Book] {
        var books: [Book] = books
        let name: ClassName = one.record.name
        let fourth: [UUID] = proposal.records.filter { $0.name.grade == 4 && $0.name.letter == name.letter }.map(\.id)
        for index in books.indices {
            let book: Book = books[index]
            func named(_ places: [UUID], _ reason: Book.Reason) -> [Named] {
                places.flatMap { proposal.last.teachers(of: book.subject, in: $0) }.filter(proposal.staffIDs.contains)
                    .map { ($0, reason) }
            }
            books[index].plan = plan(of: book, grade: name.grade)
            guard book.teacher == nil else { continue }
            let ofPupils: [Named] = named(one.sources.map(\.id), .taughtPupils)
            let ofGrade: [Named] = named(
                [book.group.id, one.record.id] + proposal.parallel(of: one.record), .taughtGrade)
            let candidates: [Named] =
                switch name.grade {
                case 1: named(fourth, .finishedPrimary) + ofGrade
                case 5: ofGrade + ofPupils
                default: ofPupils + ofGrade
                }
            let beside: [UUID] = books.filter {
                $0.subject == book.subject && $0.group.kind == .subgroup && book.group.kind == .subgroup
            }.compactMap(\.teacher?.id)
            books[index].teacher = candidates.first { !beside.contains($0.id) } ?? candidates.first
        }
        return books
    }

    private func plan(of book: Book, grade: Int) -> UUID? {
        let year: Int = proposal.change.year
        let used: [NewYearProposal.UsedPlan] = proposal.plans.filter { $0.subject == book.subject }
        guard !used.contains(where: { $0.year > year && $0.group == book.group.id }) else { return nil }
        let old: [NewYearProposal.UsedPlan] = used.filter { $0.year == year && $0.grade == grade }
        return (old.first { $0.group == book.group.id } ?? old.first)?.plan
    }

    /// Gives a teacher who would have no gradebook one in a subject of his: one without a teacher, or else one whose
    /// teacher has others. The gradebook that he had last year comes first.
    private func employ(_ teacher: UUID, in all: inout [[Book]]) {
        let had: [LastYear.Teaching] = proposal.last.teachings.filter { $0.teachers.contains(teacher) }
        let subjects: Set<String> = Set(had.map(\.subject))
        let loads: [UUID: Int] = Dictionary(grouping: all.joined().compactMap(\.teacher?.id), by: \.self).mapValues(
            \.count)
        var best: (rank: Int, place: Int, index: Int)?
        for (place, one) in proposal.classes.enumerated() where !one.isTaken {
            for (index, book) in all[place].enumerated()
            where subjects.contains(book.subject) && book.group.classIDs.count == 1 {
                if let holder = book.teacher,
                    [.entered, .accepted].contains(holder.reason) || loads[holder.id, default: 0] < 2
                {
                    continue
                }
                let wasHis: Bool = had.contains { $0.group.id == book.group.id && $0.subject == book.subject }
                let rank: Int = (book.teacher == nil ? 0 : 2) + (wasHis ? 0 : 1)
                if rank < best?.rank ?? .max { best = (rank, place, index) }
            }
        }
        if let best { all[best.place][best.index].teacher = (teacher, .wouldBeIdle) }
    }
}

extension NewYearProposal {
    /// Who taught last year and is still on the staff, by surname.
    var lastYearsTeachers: [UUID] { staff.map(\.id).filter(Set(last.teachings.flatMap(\.teachers)).contains) }
}
