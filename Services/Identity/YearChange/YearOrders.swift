import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Writes a plan down as orders: opens the classes that it needs, and leaves exactly one waiting line for each pupil who moves.
struct YearOrders {
    /// The plan, with its classes open and its newcomers known by identifiers.
    struct Written {
        let plan: YearPlan
        let classIDs: [ClassName: UUID]
        let classSteps: [ClassStep]
        let newcomers: [ExpectedPupil]

        /// Who will be in which class, in the order of people's identifiers.
        var coming: ComingPlaces {
            var pupils: [UUID: ComingPlaces.Place] = [:]
            func put(_ person: UUID, into name: ClassName?) {
                pupils[person] = ComingPlaces.Place(personID: person, classID: name.flatMap { classIDs[$0] })
            }
            for move in plan.moves { put(move.pupil.id, into: move.to) }
            for newcomer in newcomers {
                if let person = newcomer.personID { put(person, into: newcomer.className) }
            }
            for (person, name) in plan.enrolled { put(person, into: name) }
            let teachers: [ComingPlaces.Place] = classIDs.keys.sorted().flatMap { name in
                plan.teachers(of: name).map { ComingPlaces.Place(personID: $0, classID: classIDs[name]) }
            }
            return ComingPlaces(pupils: pupils.values.sorted { $0.personID < $1.personID }, teachers: teachers)
        }
    }

    /// Another order has this number already.
    struct NumberTaken: Error {
        let kind: OrderKind
    }

    let change: YearChange
    let now: Date
    /// Whether a number that is taken is refused. Otherwise its lines wait for another.
    var refusesNumbers = false

    /// Rewrites the orders of a scheduled change to match its plan, and publishes what differs.
    static func follow(_ change: YearChange, now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard change.state == .scheduled else { return }
        let stored = try tx.first(
            "select class_steps, coming from year_change where id = \(change.id)",
            as: JSON<[ClassStep]>.self, JSON<ComingPlaces>?.self)
        let written: Written = try YearOrders(change: change, now: now).writeAhead(in: tx, outbox)
        guard written.classSteps != stored?.0.value || written.coming != stored?.1?.value else { return }
        try YearChangeFacts.changed(change.id, at: now, to: outbox, in: tx)
    }

    /// Writes the orders of a change that waits for its day, and makes its newcomers known with their parents.
    func writeAhead(in tx: borrowing Transaction, _ outbox: Outbox) throws -> Written {
        let written: Written = try write(in: tx, outbox)
        let awaited: Set<UUID> = try AwaitedPupils.keep(
            only: written.newcomers.compactMap(\.personID) + written.plan.enrolled.keys, at: change.schoolID, now: now,
            in: tx, outbox)
        let unentered = written.newcomers.filter { !$0.isEntered && $0.personID.map(awaited.contains) == true }
        try NewcomersAdults.enter(of: unentered, change, in: tx, outbox)
        try tx.execute("update year_change set coming = \(JSON(written.coming)) where id = \(change.id)")
        return written
    }

    func write(in tx: borrowing Transaction, _ outbox: Outbox) throws -> Written {
        let plan = try YearPlan.read(change, in: tx)
        let ids = try openClasses(of: plan, in: tx, outbox)
        let newcomers = try identify(plan.arriving, in: tx, outbox)
        let wanted =
            plan.moves.compactMap { line(for: $0, of: plan, ids) } + newcomers.compactMap { line(for: $0, ids) }
        let present = try OrderLine.ofChange(change.id, in: tx)
        let wantedFacts = Set(wanted.map(Facts.init))
        let kept = present.filter { wantedFacts.contains(Facts($0)) }
        try Self.cancel(present.filter { !wantedFacts.contains(Facts($0)) }, now: now, in: tx, outbox)

        let keptFacts = Set(kept.map(Facts.init))
        var missing = wanted.filter { !keptFacts.contains(Facts($0)) }
        for kind in YearChange.Papers.kinds {
            let places = missing.indices.filter { YearChange.Papers.kind(for: missing[$0].kind) == kind }
            guard !places.isEmpty else { continue }
            // A number that the secretary has given or corrected since counts for later lines too.
            let order =
                try kept.first { YearChange.Papers.kind(for: $0.kind) == kind && $0.orderID != nil }?.orderID ?? paper(of: kind, in: tx)
            for place in places { missing[place].orderID = order }
        }
        if !missing.isEmpty { try Orders.write(missing, outbox, in: tx) }

        try SummerLeavers(change: change, plan: plan).conclude(in: tx, outbox)

        let fed = Set(plan.movingClasses.compactMap(plan.next))
        let steps =
            plan.movingClasses.map { ClassStep(fromClassID: $0.id, toClassID: plan.next(of: $0).flatMap { ids[$0] }) }
            + Set(newcomers.map(\.className)).subtracting(fed).sorted().map { ClassStep(fromClassID: nil, toClassID: ids[$0]) }
        try tx.execute("update year_change set class_steps = \(JSON(steps)) where id = \(change.id)")
        try Self.closeClasses(openedBy: change, keeping: plan.neededClasses.compactMap { ids[$0] }, in: tx, outbox)
        return Written(plan: plan, classIDs: ids, classSteps: steps, newcomers: newcomers)
    }

    /// - Returns: the lines of pupils who stay where they are, because somebody has moved them since.
    @discardableResult
    static func cancel(_ lines: [OrderLine], now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws -> [OrderLine] {
        guard !lines.isEmpty else { return [] }
        var touched = TouchedPeople()
        let kept = try CancelLines(lines: lines.map(\.id), now: now).run(&touched, outbox, in: tx)
        try touched.publish(to: outbox, in: tx)
        return kept
    }

    /// Closes the classes that a change has opened and nobody needs.
    static func closeClasses(openedBy change: YearChange, keeping: [UUID] = [], in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let spare = try tx.rows(
            """
            select c.id from year_change y join class c on c.id = any(y.opened_classes)
            where y.id = \(change.id) and c.id <> all(\(keeping)::uuid[]) and not c.ended order by c.id for update of c
            """, as: UUID.self)
        guard !spare.isEmpty else { return }
        let idle = try ListedClass.of(change.schoolID, in: tx).filter { $0.isIdle && spare.contains($0.id) }.map(\.id)
        try tx.pipeline([
            "update class set ended = true, version = version + 1 where id = any(\(idle))",
            "update year_change set opened_classes = array(select unnest(opened_classes) except select unnest(\(idle)::uuid[])) where id = \(change.id)",
        ])
        try TouchedPeople(classes: Set(idle)).publish(to: outbox, in: tx)
    }

    private func openClasses(of plan: YearPlan, in tx: borrowing Transaction, _ outbox: Outbox) throws -> [ClassName: UUID] {
        var ids = Dictionary(plan.classes.map { ($0.name, $0.id) }) { first, _ in first }
        var opened: Set<UUID> = []
        for name in plan.neededClasses where ids[name] == nil {
            switch try OpenClass(schoolID: change.schoolID, name: name).run(in: tx) {
            case .opened(let id), .reopened(let id):
                ids[name] = id
                opened.insert(id)
            // Somebody has opened it since the plan was read.
            case .known: throw RunAgain()
            }
        }
        guard !opened.isEmpty else { return ids }
        try tx.execute("update year_change set opened_classes = opened_classes || \(Array(opened))::uuid[] where id = \(change.id)")
        try TouchedPeople(classes: opened).publish(to: outbox, in: tx)
        return ids
    }

    /// Returns the newcomers with person IDs, which orders need; unknown children are stored without being published.
    private func identify(
        _ arriving: [ExpectedPupil], in tx: borrowing Transaction, _ outbox: Outbox
    ) throws -> [ExpectedPupil] {
        let taken = try RosterKnown.people(arriving.compactMap(\.number), at: change.schoolID, in: tx)
        var newcomers = arriving
        for place in newcomers.indices where newcomers[place].personID == nil {
            let pupil = newcomers[place]
            newcomers[place].personID = try Newcomer(
                schoolID: change.schoolID, name: pupil.name, gender: pupil.gender, birthDate: pupil.birthDate,
                number: pupil.number.flatMap { taken[$0] == nil ? $0 : nil }
            ).enter(in: tx)
        }
        try ExpectedPupil.save(newcomers, of: change, in: tx)
        // A name that was corrected after the order was written.
        let renamed = try tx.rows(
            """
            update person p set surname = n.surname, given_name = n.given_name, patronymic = n.patronymic, gender = n.gender,
                birth_on = n.birth_on, version = p.version + 1
            from year_change_newcomer n
            where n.change_id = \(change.id) and p.id = n.person_id
                and (p.ended or exists (select from pupil u where u.person_id = p.id and u.class_id is null))
                and (p.surname, p.given_name, p.patronymic, p.gender, p.birth_on) is distinct from (n.surname, n.given_name, n.patronymic, n.gender, n.birth_on)
            returning p.id, p.ended
            """, as: UUID.self, Bool.self)
        let known: Set<UUID> = Set(renamed.filter { !$0.1 }.map(\.0))
        if !known.isEmpty { try TouchedPeople(people: known).publish(to: outbox, in: tx) }
        return newcomers
    }

    private func paper(of kind: OrderKind, in tx: borrowing Transaction) throws -> UUID? {
        guard let paper = change.papers[kind], let by = change.confirmedBy else { return nil }
        do {
            return try Orders.paper(paper, of: change.schoolID, by: by, now: now, in: tx)
        } catch OrderRefused.numberTaken {
            if refusesNumbers { throw NumberTaken(kind: kind) }
            return nil
        }
    }

    private func line(for move: YearPlan.Move, of plan: YearPlan, _ ids: [ClassName: UUID]) -> OrderLine? {
        guard move.pupil.ownOrder == nil, let kind = move.decision.orderKind else { return nil }
        let hasDebts: Bool = !move.pupil.debts.isEmpty
        let passes: Bool = !move.pupil.isPlaced && plan.passes(move.from.grade, withDebts: hasDebts)
        let isCouncils: Bool = kind != .leaving || move.choice.reason == .finished || passes
        return OrderLine(
            schoolID: change.schoolID, personID: move.pupil.id, kind: kind, effectiveOn: change.expectedDay,
            fromClassID: move.pupil.classID,
            toClassID: move.to.flatMap { ids[$0] }, reason: kind == .graduation ? .finished : move.choice.reason,
            elsewhere: move.choice.elsewhere,
            year: isCouncils ? change.year : nil, council: isCouncils ? change.papers.council : nil,
            isConditional: move.decision == .conditional || kind == .leaving && isCouncils && hasDebts,
            changeID: change.id)
    }

    private func line(for newcomer: ExpectedPupil, _ ids: [ClassName: UUID]) -> OrderLine? {
        newcomer.personID.map { person in
            OrderLine(
                schoolID: change.schoolID, personID: person, kind: .enrolment, effectiveOn: change.expectedDay, fromClassID: nil,
                toClassID: ids[newcomer.className], changeID: change.id)
        }
    }

    /// The content of an order line, by which an already stored line is recognised.
    private struct Facts: Hashable {
        let places: [UUID?]
        let words: [String?]
        let day: Day
        let isConditional: Bool
        let year: Int?

        init(_ line: OrderLine) {
            places = [line.personID, line.fromClassID, line.toClassID]
            words = [line.kind.rawValue, line.reason?.rawValue, line.elsewhere]
            (day, isConditional) = (line.effectiveOn, line.isConditional)
            year = line.year
        }
    }
}

extension YearDecision {
    /// The kind of order that this decision needs; nil if it needs none.
    var orderKind: OrderKind? {
        switch self {
        case .promoted, .conditional: .promotion
        case .repeats: .repeating
        case .graduates: .graduation
        case .leaves: .leaving
        case .awaits, .placed: nil
        }
    }
}
