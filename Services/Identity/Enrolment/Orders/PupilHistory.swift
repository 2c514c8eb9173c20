import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A pupil's place with the lines that explain it. The rules of orders are its methods, and touch no database.
struct PupilHistory: Sendable, Equatable {
    var place: PupilPlace
    /// The pupil's lines at all schools; those carried out are in chronological order.
    var lines: [OrderLine] = []

    var lastDone: Int? { lines.lastIndex { $0.state == .done } }

    /// The days of the lines that travel as his coming moves, by line.
    var daysAhead: [UUID: Day] {
        Dictionary(lines.filter { $0.state == .ahead && $0.changeID == nil }.map { ($0.id, $0.effectiveOn) }) { $1 }
    }

    /// Moves the pupil as a line that lies ahead says, or lets it lapse.
    ///
    /// - Parameter open: the classes that are not closed.
    mutating func carryOut(_ id: UUID, open: Set<UUID>) {
        guard let index = lines.firstIndex(where: { $0.id == id && $0.state == .ahead }) else { return }
        var line = lines.remove(at: index)
        // He may leave from any class. A move that was ordered from another one, as before a change of year, would misplace him.
        let isFromAnyClass = line.kind.endsStudies && line.changeID == nil
        let isThere = line.kind == .enrolment ? place.hasLeft : place.isIn(isFromAnyClass ? place.classID : line.fromClassID)
        let hasRoom = line.kind.endsStudies || line.toClassID.map(open.contains) == true
        if place.schoolID == line.schoolID, !place.isErased, isThere, hasRoom {
            line.effectiveOn = max(line.effectiveOn, place.lastMovement ?? line.effectiveOn)
            if line.kind != .enrolment { line.fromClassID = place.classID }
            place = place.following(line)
            line.state = .done
        } else {
            line.state = .lapsed
        }
        lines.append(line)
    }

    /// Whether a line can be undone: it is the pupil's last, is no transfer, and the former class is still open.
    func canUndo(_ line: OrderLine, open: Set<UUID>) -> Bool {
        guard let lastDone, lines[lastDone].id == line.id, !line.isTransfer, !place.isErased, place.schoolID == line.schoolID else {
            return false
        }
        let isAsLeft = line.kind.endsStudies ? place.hasLeft : place.isIn(line.toClassID)
        return isAsLeft && (line.fromClassID.map(open.contains) ?? true)
    }

    /// Cancels lines, the last one first, and puts the pupil back as far as that can be done.
    ///
    /// A movement that stays needs an order still, so a copy of its line waits for a number; but not of a line that only waited itself.
    ///
    /// - Returns: the lines whose movement stays.
    mutating func cancel(_ ids: Set<UUID>, keepingPlace: Bool, open: Set<UUID>) -> [OrderLine] {
        var kept: [OrderLine] = []
        for index in lines.indices.reversed() where ids.contains(lines[index].id) && lines[index].isLive {
            let line = lines[index]
            if line.state == .done, !keepingPlace, canUndo(line, open: open) {
                place = place.without(line)
            } else if line.state == .done || keepingPlace {
                kept.append(line)
                if line.orderID != nil || line.changeID != nil {
                    var copy = line
                    (copy.id, copy.orderID, copy.changeID) = (.v7(), nil, nil)
                    lines.insert(copy, at: index + 1)
                }
            }
            lines[index].state = .cancelled
        }
        return kept
    }
}

/// The histories of some pupils, read to be changed and stored.
struct PupilHistories: Sendable {
    private let stored: [UUID: PupilHistory]
    var changed: [UUID: PupilHistory]

    init(of pupils: [UUID], locking: Bool = true, in tx: borrowing Transaction) throws {
        let places = try PupilPlace.of(pupils, locking: locking, in: tx)
        let live = places.isEmpty ? [] : try OrderLine.all(where: "l.person_id = any(\(pupils)) and l.state in ('ahead', 'done')", in: tx)
        let lines = Dictionary(grouping: live, by: \.personID)
        stored = Dictionary(places.map { ($0.personID, PupilHistory(place: $0, lines: lines[$0.personID] ?? [])) }) { $1 }
        changed = stored
    }

    /// Reads the histories of the pupils whom these lines concern.
    init(ofLines lines: [UUID], locking: Bool = true, in tx: borrowing Transaction) throws {
        let pupils = try tx.rows("select distinct person_id from order_line where id = any(\(lines))", as: UUID.self)
        try self.init(of: pupils, locking: locking, in: tx)
    }

    var lines: [OrderLine] { changed.values.flatMap(\.lines) }

    /// The lines that are new or differ from the stored ones.
    var changedLines: [OrderLine] {
        changed.flatMap { id, history in history.lines.filter { stored[id]?.lines.contains($0) != true } }
    }

    /// The classes that are not closed, at the pupils' schools.
    func openClasses(in tx: borrowing Transaction) throws -> Set<UUID> {
        let schools = Array(Set(changed.values.map(\.place.schoolID)))
        return Set(try tx.rows("select id from class where school_id = any(\(schools)) and not ended", as: UUID.self))
    }

    /// Stores the places and lines that have changed. Callers publish `touched`.
    func store(now: Date, _ touched: inout TouchedPeople, _ outbox: Outbox, in tx: borrowing Transaction) throws {
        let moved = changed.values.map(\.place).filter { $0 != stored[$0.personID]?.place }
        try PupilPlace.store(moved, now: now, &touched, outbox, in: tx)
        try Self.enterInBook(moved, in: tx)
        try Orders.write(changedLines, outbox, in: tx)
        // A pupil who stays where he is may have other coming moves now.
        let replanned: [PupilPlace] = changed.compactMap { id, history in
            history.place == stored[id]?.place && history.daysAhead != stored[id]?.daysAhead ? history.place : nil
        }
        guard !replanned.isEmpty else { return }
        try tx.execute("update pupil set version = version + 1 where person_id = any(\(replanned.map(\.personID)))")
        touched.pupils.formUnion(replanned.map(\.personID))
        // The lists of a later day need the name of a newcomer.
        touched.people.formUnion(replanned.filter { $0.classID == nil }.map(\.personID))
    }

    /// Gives each present pupil a number in the school's alphabetical book, unless the pupil has one.
    static func enterInBook(_ places: [PupilPlace], in tx: borrowing Transaction) throws {
        let present = places.filter { !$0.hasLeft }
        guard !present.isEmpty else { return }
        try tx.execute("select enter_in_book(\(present.map(\.schoolID))::uuid[], \(present.map(\.personID))::uuid[])")
    }
}
