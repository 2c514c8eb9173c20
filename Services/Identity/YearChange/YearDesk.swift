import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The data that every page of a change of year reads: the school's name, the change and its plan.
struct YearDesk: Sendable {
    /// For the partial `year-change/head`.
    struct Head: Encodable, Sendable {
        let about: String
        let back: String
        let isApplied: Bool
        let isSaved: Bool
    }

    let schoolName: String
    let change: YearChange
    /// The plan; nil once the change is applied, since the pupils are then in the new year's classes.
    let plan: YearPlan?
    /// The open classes that have no class teacher now; read only once the change is applied.
    private let unled: [ClassName]

    init(of school: UUID, on today: Day, in tx: borrowing Transaction) throws {
        guard
            let name = try tx.first(
                "select name from school where id = \(school) and not is_municipality and not is_caterer", as: String.self)
        else {
            throw Problem.notFound
        }
        schoolName = name
        change = try YearChange.current(at: school, on: today, in: tx)
        plan = change.state == .applied ? nil : try YearPlan.read(change, in: tx)
        unled = change.state == .applied ? try Self.unledClasses(of: school, in: tx) : []
    }

    private static func unledClasses(of school: UUID, in tx: borrowing Transaction) throws -> [ClassName] {
        try tx.rows(
            """
            select c.grade, c.letter from class c
            where c.school_id = \(school) and not c.ended and not exists (
                select from role_held r where r.school_id = c.school_id and r.class_id = c.id and r.role = 'classTeacher' and not r.ended)
            """, as: Int.self, String.self
        ).map { grade, letter in ClassName(grade: grade, letter: letter) }
    }

    var school: UUID { change.schoolID }

    /// The pupil counts of the plan, or of the change as it was applied.
    var tally: YearTally? { plan.map(YearTally.init) ?? change.applied?.tally }

    func head(_ visit: Visit) -> Head {
        Head(
            about: "\(schoolName) · \(change.years)", back: Routes.address("/identity/schools/{school}/year-change", school),
            isApplied: plan == nil,
            isSaved: visit.isAsked(.saved))
    }

    /// Next year's classes that get pupils and have no class teacher.
    var classesWithoutTeacher: [ClassName] {
        let filled: [ClassName] = tally?.classes.filter { $0.after > 0 }.map(\.name) ?? []
        return filled.filter { plan?.teachers(of: $0).isEmpty ?? unled.contains($0) }
    }
}

extension YearPlan {
    /// Next year's classes whose teacher would lead another one too.
    var sharingClasses: [ClassName] { Set(doublyLed.flatMap(\.classes)).sorted() }
}

extension Visit {
    /// Whether the reader may choose who leads next year's classes.
    func mayChooseClassTeachers(at school: UUID, in tx: borrowing Transaction) throws -> Bool {
        try Appointment.of(viewer.personID, at: school, about: nil, in: tx).refusal(of: .classTeacher) == nil
    }
}

extension FormRenderer {
    /// The choice of who leads one of next year's classes.
    func teacherField(of name: ClassName, in plan: YearPlan, among staff: [SchoolTeacher]) -> Field {
        let present: UUID? = plan.teachers(of: name).first
        // Nobody appoints himself.
        let entries: [(value: UUID?, title: String)] =
            staff.filter { $0.id != visit.viewer.personID || $0.id == present }.map { ($0.id, $0.name.full) }
        let others: [String] = plan.doublyLed.filter { $0.classes.contains(name) }.flatMap(\.classes)
            .filter { $0 != name }.map(\.compact)
        let hints: [String?] = [
            plan.classes.contains { $0.name == name } ? nil : visit.tr("This class will be opened."),
            others.isEmpty ? nil : visit.tr("The same teacher leads %@.", others.joined(separator: ", ")),
        ]
        let hint: String = hints.compactMap(\.self).joined(separator: " ")
        return field(
            YearChangeRoutes.classes.teacher.row(name.compact), present, among: entries,
            blank: visit.tr("nobody yet"), label: visit.tr("Class teacher of %@", name), hint: hint.isEmpty ? nil : hint)
    }
}

extension YearPlan.Move {
    /// Whether the pupil's outcome differs from that of the class as a whole.
    func isException(in plan: YearPlan) -> Bool {
        guard decision == .promoted else { return decision != .graduates }
        return plan.classes.first { $0.id == pupil.classID }.flatMap(plan.next) != to
    }
}

extension Visit {
    /// Returns the move as text, such as `переводится условно · 8 «Б» · долги: Алгебра`.
    func words(for move: YearPlan.Move) -> String {
        let isOrdered = move.pupil.ownOrder != nil
        let decision = isOrdered && move.to != nil ? nil : tr(move.decision.title)
        let parts: [String?] = [
            decision, move.to != move.from || isOrdered ? move.to?.description : nil, move.choice.reason.map { tr($0.title) },
            move.choice.elsewhere,
            isOrdered ? tr("by a separate order") : nil,
            move.pupil.debts.isEmpty ? nil : tr("debts: %@", move.pupil.debts.joined(separator: ", ")),
        ]
        return parts.compactMap(\.self).joined(separator: " · ")
    }

    /// The counts that are not zero: `переводятся: 532, условно: 4`.
    func counts(_ counts: [(label: String, count: Int)]) -> String {
        counts.filter { $0.count > 0 }.map { "\($0.label): \($0.count)" }.joined(separator: ", ")
    }

    func going(_ tally: YearTally) -> [(label: String, count: Int)] {
        [
            (tr("graduate"), tally.graduates), (tr("leave with a level finished"), tally.finished),
            (tr("leave for other reasons"), tally.leavers),
        ]
    }

    func staying(_ tally: YearTally) -> [(label: String, count: Int)] {
        [
            (tr("go on"), tally.promoted), (tr("go on conditionally"), tally.conditional), (tr("repeat the year"), tally.repeating),
            (tr("await an examination"), tally.awaiting), (tr("are in their new classes already"), tally.placed),
        ]
    }

    func coming(_ tally: YearTally) -> [(label: String, count: Int)] {
        [(tr("first-graders"), tally.firstGraders), (tr("into other grades"), tally.arrivals)]
    }
}
