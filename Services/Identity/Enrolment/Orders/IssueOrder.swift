import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// An order of one kind about some pupils (MV-3). It is carried out at once unless its day lies ahead.
struct IssueOrder: Sendable {
    let schoolID: UUID
    let kind: OrderKind
    var pupils: [UUID]
    let effectiveOn: Day
    var toClassID: UUID?
    var reason: LeavingReason?
    var elsewhere: String?
    var council: SignedPaper?
    var isConditional = false
    /// The order's number and date; nil if not known yet, and the lines then wait for a number.
    var paper: SignedPaper?
    let by: UUID
    let now: Date
    let today: Day
    /// Whether the lines may be added to an existing order of another kind.
    var mayJoin = false

    /// - Returns: its lines. An order that is sent again finds them and changes nothing.
    /// - Throws: ``OrderRefused``, or ``RefusedAbout`` one of its pupils.
    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws -> [OrderLine] {
        let pupils = Array(Set(pupils))
        guard !pupils.isEmpty else { throw OrderRefused.nobodyChosen }
        guard kind != .leaving || reason != nil else { throw OrderRefused.reasonNeeded }
        if kind == .enrolment, try ChangeSchool.isClosed(schoolID, on: effectiveOn, now: now, in: tx) { throw OrderRefused.schoolClosed }
        let classes = try tx.rows("select id, grade from class where school_id = \(schoolID) and not ended", as: UUID.self, Int.self)
        let grades = Dictionary(classes) { $1 }
        guard kind.endsStudies || toClassID.flatMap({ grades[$0] }) != nil else { throw OrderRefused.noSuchClass }
        let own = try tx.rows("select person_id from pupil where person_id = any(\(pupils)) and school_id = \(schoolID)", as: UUID.self)
        guard own.count == pupils.count else { throw OrderRefused.notAtSchool }
        var histories = try PupilHistories(of: pupils, in: tx)
        let orderID = try paper.map { try Orders.paper($0, of: schoolID, by: by, now: now, in: tx) }
        if let orderID, !mayJoin { try Orders.checkKinds(of: orderID, against: [kind], in: tx) }
        var lines: [OrderLine] = []
        for pupil in pupils {
            guard var history = histories.changed[pupil] else { throw OrderRefused.notAtSchool }
            var line = draft(about: history.place, order: orderID)
            if let known = history.lines.last(where: { $0.schoolID == schoolID && $0.changeID == nil }), known.says(line) {
                lines.append(known)
                continue
            }
            if let refusal = history.refusal(of: line, grades: grades) { throw RefusedAbout(pupil: pupil, refusal: refusal) }
            history.lines.append(line)
            if effectiveOn <= today { history.carryOut(line.id, open: Set(grades.keys)) }
            line = history.lines.last ?? line
            histories.changed[pupil] = history
            lines.append(line)
        }
        guard !histories.changedLines.isEmpty else { return lines }
        try Self.checkAges(lines, in: tx)
        // Before the move, which would hide a leaver from his school's log.
        try Audit.note(
            .orderIssued, by: by, about: pupils.count == 1 ? pupils.first : nil, school: schoolID,
            detail: ["order": kind.title, "count": "\(pupils.count)"], at: now, in: tx)
        var touched = TouchedPeople()
        try histories.store(now: now, &touched, outbox, in: tx)
        try touched.publish(to: outbox, in: tx)
        return lines
    }

    private func draft(about place: PupilPlace, order: UUID?) -> OrderLine {
        var line = OrderLine(schoolID: schoolID, personID: place.personID, kind: kind, effectiveOn: effectiveOn, orderID: order)
        line.fromClassID = kind == .enrolment ? nil : place.classID
        line.toClassID = kind.endsStudies ? nil : toClassID
        line.reason = kind == .graduation ? .finished : kind == .leaving ? reason : nil
        line.elsewhere = kind == .enrolment || kind.endsStudies ? elsewhere : nil
        if concludesYear {
            // In June as in September, it is the school year that began in the calendar year before.
            (line.year, line.council) = (effectiveOn.year - 1, council)
            line.isConditional = isConditional && (kind == .promotion || kind == .leaving && reason != .finished)
        }
        return line
    }

    /// Whether the order records the council's decision, as it does for a pupil who leaves with his year finished.
    private var concludesYear: Bool {
        guard kind == .leaving else { return kind.concludesYear }
        return (5...10).contains(effectiveOn.month) && (reason == .finished || council != nil)
    }

    /// MV-4: expulsion is possible from the age of 15.
    static func checkAges(_ lines: [OrderLine], in tx: borrowing Transaction) throws {
        let expelled = lines.filter { $0.reason == .expulsion }
        guard !expelled.isEmpty else { return }
        let young = try tx.first(
            """
            select p.id from unnest(\(expelled.map(\.personID))::uuid[], \(expelled.map(\.effectiveOn))::date[]) as t (id, day)
                join person p on p.id = t.id
            where p.birth_on + interval '15 years' > t.day limit 1
            """, as: UUID.self)
        if let young { throw RefusedAbout(pupil: young, refusal: .tooYoung) }
    }
}

/// A refusal that concerns one pupil of several, and is shown with his name.
struct RefusedAbout: Error, Equatable, Sendable {
    let pupil: UUID
    let refusal: OrderRefused
}

extension OrderLine {
    /// Whether another line orders the same movement in the same order.
    fileprivate func says(_ other: OrderLine) -> Bool {
        kind == other.kind && effectiveOn == other.effectiveOn && toClassID == other.toClassID && orderID == other.orderID
    }
}

extension PupilHistory {
    /// Returns why a new line about this pupil is refused, or nil if it is allowed.
    ///
    /// - Parameter grades: the grade of each open class of the school.
    func refusal(of line: OrderLine, grades: [UUID: Int]) -> OrderRefused? {
        guard place.schoolID == line.schoolID, !place.isErased else { return .notAtSchool }
        guard place.hasLeft == (line.kind == .enrolment) else { return place.hasLeft ? .notAtSchool : .atSchoolAlready }
        if lines.contains(where: { $0.state == .ahead && $0.changeID == nil && $0.schoolID == line.schoolID }) { return .anotherAhead }
        if line.kind == .otherClass, place.isIn(line.toClassID) { return .inClassAlready }
        if let from = place.classID.flatMap({ grades[$0] }), let to = line.toClassID.flatMap({ grades[$0] }) {
            if line.kind == .promotion, to <= from { return .notNextGrade }
            if line.kind == .repeating, to != from { return .notSameGrade }
        }
        return isTooEarly(line.effectiveOn) ? .beforeLastMovement : nil
    }

    /// Changes a line's effective day, and the pupil's stays with it. A future day puts the pupil back until then.
    ///
    /// - Throws: ``OrderRefused``.
    mutating func redate(_ id: UUID, to day: Day, today: Day, open: Set<UUID>) throws {
        guard let index = lines.firstIndex(where: { $0.id == id }), lines[index].effectiveOn != day else { return }
        guard canRedate(lines[index], open: open) else { throw OrderRefused.dayIsFixed }
        if let stay = formerStay(endedBy: lines[index]) { return try end(stay, by: index, before: day) }
        var history = self
        if lines[index].state == .done { history.place = place.without(lines[index]) }
        (history.lines[index].state, history.lines[index].effectiveOn) = (.ahead, day)
        guard !history.isTooEarly(day) else { throw OrderRefused.beforeLastMovement }
        if day <= today { history.carryOut(id, open: open) }
        self = history
    }

    func canRedate(_ line: OrderLine, open: Set<UUID>) -> Bool {
        line.changeID == nil && (line.state == .ahead || canUndo(line, open: open) || formerStay(endedBy: line) != nil)
    }

    /// Returns the index of the past stay that a line ended, if the pupil then went on to another school.
    private func formerStay(endedBy line: OrderLine) -> Int? {
        guard line.state == .done, line.kind.endsStudies, !place.isErased,
            let stay = place.past.firstIndex(where: { $0.schoolID == line.schoolID && $0.until + 1 == line.effectiveOn })
        else { return nil }
        return (place.past.dropFirst(stay + 1).first?.schoolID ?? place.schoolID) == line.schoolID ? nil : stay
    }

    /// Moves the end of a stay at the former school, leaving the first day at the next school unchanged.
    private mutating func end(_ stay: Int, by index: Int, before day: Day) throws {
        let old = place.past[stay]
        let line = lines[index]
        let isOvertaken = lines[..<index].contains { $0.state == .done && $0.schoolID == line.schoolID && $0.effectiveOn > day }
        guard !isOvertaken, old.from.map({ $0 < day }) ?? true else { throw OrderRefused.beforeLastMovement }
        let next = place.past.dropFirst(stay + 1).first?.from ?? place.since ?? line.effectiveOn
        guard day <= next else { throw OrderRefused.atNextSchool }
        place.past[stay] = PastClass(schoolID: old.schoolID, classID: old.classID, from: old.from, until: day - 1)
        lines[index].effectiveOn = day
    }

    private func isTooEarly(_ day: Day) -> Bool {
        [place.lastMovement, lastDone.map { lines[$0].effectiveOn }].contains { last in last.map { day < $0 } ?? false }
    }
}
