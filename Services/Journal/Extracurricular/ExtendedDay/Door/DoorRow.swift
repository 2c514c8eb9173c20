import Directory
import Foundation
import Kernel
import Web

/// One child on an extended-day group's list, with the keys that open under his name.
struct DoorRow: Encodable, Sendable {
    struct Key: Encodable, Sendable {
        let field: String
        let value: String
        let title: String
        var detail: String?
        /// The collector's name, which a waiting press keeps in case he leaves the list before it arrives.
        var collector: String?
    }

    struct Call: Encodable, Sendable {
        let who: String
        let number: String
        let shown: String
    }

    let id: String
    let name: String
    /// His class, on today's list.
    let className: String?
    let state: String
    /// What is recorded about him, or else what the notes and the gates suggest.
    let standing: String
    let isAlarming: Bool
    /// What his guardians have said about leaving alone.
    let rule: String?
    /// The parents to whom he may not be handed over.
    let restriction: String?
    /// The ways in which he may leave.
    let ways: [Key]
    /// The keys for his attendance and for an undo.
    let marks: [Key]
    let canLeave: Bool
    /// The token of the last press about him.
    let lastPress: String?
    let calls: [Call]
    /// The address of the pupil's page; nil where the reader may not open it.
    var profile: String?

    /// - Parameters:
    ///   - isOpen: whether the user may record anything; only then does the row say who may collect the child.
    ///   - listed: the telephones that the school holds, by parent.
    init(_ child: DoorChild, of meeting: DoorMeeting, isOpen: Bool, listed: [UUID: String], _ visit: Visit) {
        let isToday: Bool = meeting.key.day == visit.today
        let isStillOurs: Bool = isToday || !child.record.hasLeft && child.record.schoolID == meeting.group.schoolID
        let collectors: [PickupList.Collector] = isOpen && isStillOurs ? child.list.collectors : []
        let aloneFrom: TimeOfDay? = child.list.alone?.content.aloneFrom
        func key(_ key: DoorInputs.Key, _ title: String, detail: String? = nil) -> Key {
            Key(field: PressAtDoor.inputs.key.name, value: key.rawValue, title: title, detail: detail)
        }
        id = child.record.id.text
        name = child.record.listedName
        className = isToday ? child.record.className?.text : nil
        state = child.state.rawValue
        standing = Self.standing(of: child, isToday: isToday, visit)
        isAlarming = child.alarm != nil
        rule = isOpen ? aloneFrom.map { visit.tr("May leave alone from %@", $0.text) } ?? visit.tr("Leaves only with an adult") : nil
        let barred: String = child.list.restricted.map(\.name.full).joined(separator: "; ")
        restriction = isOpen && isStillOurs && !barred.isEmpty ? visit.tr("May not take the child: %@", barred) : nil
        canLeave = isOpen && child.departure == nil
        lastPress = child.presses.last?.token.text

        var ways: [Key] = collectors.map { one in
            Key(
                field: PressAtDoor.inputs.collector.name, value: one.id.text, title: one.relation ?? one.name,
                detail: one.relation == nil ? visit.tr("parent or guardian") : one.name, collector: one.text)
        }
        if let aloneFrom { ways.append(key(.alone, visit.tr("Leaves alone"), detail: visit.tr("allowed from %@", aloneFrom.text))) }
        if let end = child.lessonsEnd, let hours = child.hours, hours.ends <= end {
            ways.append(key(.lessons, visit.tr("Goes to lessons")))
        }
        self.ways = canLeave ? ways : []
        var marks: [Key] = child.presses.isEmpty ? [] : [key(.undo, visit.tr("Undo the record"))]
        if child.departure == nil, !child.attendance.isAbsent { marks.append(key(.absent, visit.tr("Not attending"))) }
        if child.state != .here || isAlarming {
            marks.append(key(.here, child.state == .gone ? visit.tr("Back in the group") : visit.tr("In the group now")))
        }
        self.marks = isOpen ? marks : []
        calls = (isToday ? collectors : []).compactMap { one in
            (one.phone ?? listed[one.id]).map { Call(who: one.text, number: $0, shown: PhoneNumber.spaced($0)) }
        }
    }

    private static func standing(of child: DoorChild, isToday: Bool, _ visit: Visit) -> String {
        func time(_ passage: DoorChild.Passage) -> String { passage.isTimeUnknown ? visit.tr("an unknown time") : passage.time.text }
        if let alarm = child.alarm { return visit.tr("passed the gate at %@", time(alarm)) }
        if let exit = child.ownExit { return visit.tr("%@, alone, by the gate's record", time(exit)) }
        if child.attendance.isAbsent {
            return "\(visit.tr("not attending")) (\(RegisterSign.text(child.attendance.state, child.attendance.reason) ?? ""))"
        }
        if let departure = child.departure { return departure.words(visit) }
        if child.state == .here { return visit.tr("in the group") }
        if child.isExcused { return child.note == nil ? visit.tr("stays at home") : visit.tr("the parents have sent a note") }
        guard isToday else { return visit.tr("nothing is recorded") }
        let now: TimeOfDay = visit.zone.timeOfDay(of: visit.now)
        if let trip = child.trip, trip.takeIn(now) { return visit.tr("on the trip «%@»", trip.title) }
        if child.lastPassage == nil, let since = child.gateDataMissingSince {
            return GateCoverage.words(missingSince: since, visit)
        }
        if child.isOutside {
            return child.lastPassage.map { visit.tr("passed the gate at %@", time($0)) } ?? visit.tr("no entry at the gate")
        }
        if child.isAtLessons(at: now), let end = child.lessonsEnd { return visit.tr("lessons until %@", end.text) }
        let since: TimeOfDay? = child.lastPassage.flatMap { $0.isTimeUnknown ? nil : $0.time }
        return since.map { visit.tr("expected, at school since %@", $0.text) } ?? visit.tr("expected in the group")
    }
}
