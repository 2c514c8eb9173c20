import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// A pupil chooses a course, answers when a place is offered to him, and takes his choice back.
struct ChooseCourse {
    struct Fields: Inputs {
        let period = Input.identifier("period", .tr("Preferred time"))
        let second = Input.identifier("second", .tr("My second choice"), hint: .tr("You go there if too few pupils choose this course."))
            .optional
    }

    static let inputs = Fields()
    /// Whether the pupil accepts the offered seat.
    static let takesPlace = Input.choice("answer", among: [("yes", true, nil), ("no", false, nil)]).or(false)

    let database: Database
    let outbox: Outbox

    static let closed = Problem(.conflict, "Nobody can sign up for this course now")
    static let passed = Problem(.conflict, "This place has gone to the next in line")
    static let begun = Problem(.conflict, "The course has begun: tell its teacher that you want to leave")

    /// Returns the course in the request's path, the signed-in pupil, and his sign-up if he has one.
    /// Throws `notFound` unless the course is offered to him or he has signed up for it.
    static func named(
        _ visit: Visit, in transaction: borrowing Transaction
    ) throws -> (pupil: ChildRecord, offer: CourseOffer, own: SignUp?) {
        guard let pupil = try Directory.child(visit.viewer.personID, in: transaction) else { throw Problem.notFound }
        let offer = try CourseOffer.named(visit, in: transaction)
        let own = try SignUp.found("offer_id = \(offer.id) and person_id = \(pupil.id)", in: transaction).first
        guard own != nil || (offer.isFor(pupil) && !offer.hasEnded) else { throw Problem.notFound }
        return (pupil, offer, own)
    }

    /// Signs the pupil up. A repeated request changes nothing.
    func choose(_ visit: Visit) async throws -> Answer {
        let inputs = Self.inputs
        let reader = try await visit.formReader()
        let wanted = reader[inputs.period]
        let second = reader[inputs.second]
        try await database.transaction { [outbox] tx in
            // Lessons are much to read: nobody waits for it.
            let (pupil, seen, _) = try Self.named(visit, in: tx)
            guard let chosen = seen.periods.first(where: { $0.id == wanted }) else {
                throw FieldErrors(inputs.period, visit.tr("Choose when you want to learn."))
            }
            if let clash = try CourseClash.withLessons(of: pupil, seen, chosen, in: tx) {
                throw FieldErrors(inputs.period, clash.sentence(visit))
            }
            try CourseOffer.lock(seen.schoolID, in: tx)
            let (_, offer, own) = try Self.named(visit, in: tx)
            if let own, own.state.isOpen { return }
            guard let period = offer.periods.first(where: { $0.id == chosen.id }), period.isOpen(on: visit.today),
                offer.isOpen(at: visit.now), offer.isFor(pupil)
            else { throw Self.closed }
            if let clash = try CourseClash.withCourses(of: pupil.id, offer, period, in: tx) {
                throw FieldErrors(inputs.period, clash.sentence(visit))
            }
            if let second { try Self.check(second, besides: offer, pupil, visit, in: tx) }
            var list = try SignUpList.of(offer, period, in: tx)
            list.signUp(pupil.id, second: second, at: visit.now)
            // The school may take more pupils when the group is there already.
            if period.groupID != nil {
                try CourseGroup(offer: offer, period: period).join(list.admit(), on: visit.today, in: tx)
            }
            try list.save(at: visit.now, in: tx)
            try SignUpStates.tell(in: tx, outbox: outbox)
        }
        return .seeOther("/journal/courses?saved=1")
    }

    /// Checks that the second choice is another open course that fits the pupil's timetable.
    private static func check(
        _ second: UUID, besides first: CourseOffer, _ pupil: ChildRecord, _ visit: Visit, in transaction: borrowing Transaction
    ) throws {
        let offers = try CourseOffer.found("id = (select offer_id from course_period where id = \(second))", in: transaction)
        guard let offer = offers.first, let period = offer.periods.first(where: { $0.id == second }), offer.id != first.id,
            offer.isOpen(at: visit.now), offer.isFor(pupil)
        else { throw FieldErrors(inputs.second, visit.tr("Choose another course that is open for sign-up.")) }
        let clash =
            try CourseClash.withLessons(of: pupil, offer, period, in: transaction)
            ?? CourseClash.withCourses(of: pupil.id, offer, period, besides: [first.id], in: transaction)
        if let clash { throw FieldErrors(inputs.second, clash.sentence(visit)) }
    }

    /// Accepts the seat offered to the pupil, or declines it in favour of the next on the waiting list.
    func answer(_ visit: Visit) async throws -> Answer {
        let isWanted = try await visit.formReader()[Self.takesPlace] ?? false
        let isHis = try await change(visit) { list, person in
            if isWanted { return list.accept(person, at: visit.now) }
            list.leave(person, at: visit.now)
            return true
        }
        guard isHis else { throw Self.passed }
        return .seeOther("/journal/courses?saved=1")
    }

    func withdraw(_ visit: Visit) async throws -> Answer {
        _ = try await change(visit) { list, person in
            list.leave(person, at: visit.now)
            return true
        }
        return .seeOther("/journal/courses")
    }

    /// Changes the sign-up list of the pupil's period, and the course's group if it exists.
    private func change(_ visit: Visit, _ act: @escaping @Sendable (inout SignUpList, UUID) -> Bool) async throws -> Bool {
        try await database.transaction { [outbox] tx in
            try CourseOffer.lock(try Self.named(visit, in: tx).offer.schoolID, in: tx)
            let (pupil, offer, own) = try Self.named(visit, in: tx)
            guard let own, let period = offer.periods.first(where: { $0.id == own.periodID }) else { throw Problem.notFound }
            var list = try SignUpList.of(offer, period, in: tx)
            let isDone = act(&list, pupil.id)
            let group = CourseGroup(offer: offer, period: period)
            if own.state == .admitted, list.state(of: pupil.id) != .admitted {
                guard visit.today < period.from else { throw Self.begun }
                try group.leave(pupil.id, on: visit.today, in: tx)
            }
            if period.groupID != nil { try group.join(list.admit(), on: visit.today, in: tx) }
            try list.save(at: visit.now, in: tx)
            try SignUpStates.tell(in: tx, outbox: outbox)
            return isDone
        }
    }
}
