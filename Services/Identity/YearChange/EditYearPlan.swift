import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Edits the proposed plan of a change of year. Each edit also updates the orders of a scheduled change.
struct EditYearPlan: Sendable {
    /// A refusal, with the class or the pupil that it is about.
    enum Refused: Error, Equatable {
        case destination(of: UUID, YearRefused)
        case teacher(of: ClassName, String)
        case pupil(PersonName?, YearRefused)
    }

    let school: UUID
    let by: UUID
    let today: Day
    let now: Date

    /// Stores what each class becomes and who leads next year's classes, where that differs from the plan.
    ///
    /// - Parameters:
    ///   - destinations: by this year's class; nil for one that finishes.
    ///   - teachers: by next year's class; nil for nobody.
    func arrange(_ destinations: [UUID: ClassName?], teachers: [ClassName: UUID?], in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let change = try YearChange.edit(at: school, on: today, in: tx, outbox)
        let plan = try YearPlan.read(change, in: tx)
        var statements: [SQL] = []
        for schoolClass in plan.movingClasses {
            guard let next = destinations[schoolClass.id], next != plan.next(of: schoolClass) else { continue }
            let grade = schoolClass.name.grade
            if let next, next.grade != grade + 1 || next.grade > 12 { throw Refused.destination(of: schoolClass.id, .notNextGrade) }
            if next == nil, !YearPlan.lastOfLevel.contains(grade) { throw Refused.destination(of: schoolClass.id, .cannotFinish) }
            statements.append(
                """
                insert into year_change_class values (\(change.id), \(schoolClass.id), \(next?.letter))
                on conflict (change_id, class_id) do update set letter = excluded.letter
                """)
        }
        let staff = Set(try SchoolTeacher.all(at: school, in: tx).map(\.id))
        let own = try Appointment.of(by, at: school, about: nil, in: tx).own
        for name in plan.nextClasses {
            guard let teacher = teachers[name], teacher != plan.teachers(of: name).first else { continue }
            if let teacher, !staff.contains(teacher) { throw Refused.teacher(of: name, YearRefused.notATeacher.text) }
            // Nobody gives by the change what he could not give by hand.
            if let refused = Appointment(own: own, isOneself: teacher == by).refusal(of: .classTeacher) {
                throw Refused.teacher(of: name, refused.text)
            }
            statements.append(
                """
                insert into year_change_teacher values (\(change.id), \(name.grade), \(name.letter), \(teacher))
                on conflict (change_id, grade, letter) do update set person_id = excluded.person_id
                """)
        }
        guard !statements.isEmpty else { return }
        try tx.pipeline(statements)
        try YearOrders.follow(change, now: now, in: tx, outbox)
    }

    /// Stores one decision for some pupils of a class.
    ///
    /// - Parameters:
    ///   - choice: nil restores the proposed decision.
    ///   - target: the pupils' next class, if it differs from their classmates'.
    func decide(
        _ choice: YearPlan.Choice?, to target: ClassName? = nil, about pupils: [UUID], of classID: UUID, in tx: borrowing Transaction,
        _ outbox: Outbox
    ) throws {
        let change = try YearChange.edit(at: school, on: today, in: tx, outbox)
        let plan = try YearPlan.read(change, in: tx)
        let pupils = Set(pupils)
        let meant = plan.moves.map(\.pupil).filter { $0.classID == classID && pupils.contains($0.id) }
        guard let schoolClass = plan.classes.first(where: { $0.id == classID }), meant.count == pupils.count else {
            throw Refused.pupil(nil, .notInClass)
        }
        try tx.execute("delete from year_change_decision where change_id = \(change.id) and person_id = any(\(Array(pupils)))")
        if let choice = try choice.map({ try Self.tidy($0, to: target, from: schoolClass.name.grade) }) {
            for pupil in meant {
                let refused: YearRefused? =
                    pupil.ownOrder != nil
                    ? .hasOwnOrder
                    : plan.refusal(of: choice, about: pupil, in: schoolClass.name.grade, withClassTo: plan.next(of: schoolClass))
                if let refused { throw Refused.pupil(pupil.name, refused) }
            }
            try tx.execute(
                """
                insert into year_change_decision (change_id, person_id, grade, decision, letter, reason, elsewhere)
                select \(change.id), unnest(\(Array(pupils))::uuid[]), \(schoolClass.name.grade), \(choice.decision.rawValue), \(choice.letter),
                    \(choice.reason?.rawValue), \(choice.elsewhere)
                """)
        }
        try YearOrders.follow(change, now: now, in: tx, outbox)
    }

    /// Removes children from the newcomers expected at the change of year.
    func remove(newcomers: [UUID], in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let change = try YearChange.edit(at: school, on: today, in: tx, outbox)
        let own: [UUID] = try tx.rows(
            "select id from year_change_newcomer where change_id = \(change.id) and id = any(\(newcomers))",
            as: UUID.self)
        try AwaitedPupils.strike(own, now: now, in: tx, outbox)
        try RightsOf.changed(NewcomersAdults.takeBack(of: change, only: own, in: tx), in: tx, outbox)
        try tx.execute("delete from year_change_newcomer where id = any(\(own)::uuid[])")
        try YearOrders.follow(change, now: now, in: tx, outbox)
    }

    /// Returns the choice with only the fields that its decision uses, and checks the target's grade.
    private static func tidy(_ choice: YearPlan.Choice, to target: ClassName?, from grade: Int) throws -> YearPlan.Choice {
        switch choice.decision {
        case .promoted, .conditional:
            if let target, target.grade != grade + 1 { throw Refused.pupil(nil, .notNextGrade) }
        case .repeats:
            if let target, target.grade != grade { throw Refused.pupil(nil, .notSameGrade) }
        case .leaves: return YearPlan.Choice(decision: .leaves, reason: choice.reason, elsewhere: choice.elsewhere)
        case .awaits, .graduates, .placed: return YearPlan.Choice(decision: choice.decision)
        }
        return YearPlan.Choice(decision: choice.decision, letter: target?.letter)
    }
}
