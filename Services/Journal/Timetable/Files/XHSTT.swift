import Foundation
import Tables

/// A high-school timetable in the XHSTT format: an instance's times, resources and events, and one solution's placement.
///
/// The format: «XML High School Timetabling», Post et al., with its archive of real schools. An event that lasts several
/// times is split by the solution; constraints are not our business.
package struct XHSTTTimetable: Sendable, Equatable {
    /// A lesson of a course at a time, with everyone and every room that takes part.
    struct Placement: Sendable, Equatable {
        let event: String
        let course: String
        /// 1 for the first day of its week.
        let dayNumber: Int
        /// 1 for the first time of the day.
        let number: Int
        let resources: [String]
        var weeks = WeekMask.everyWeek
    }

    let placements: [Placement]
    /// The events to which the solution gives no time.
    let unplaced: [String]
    /// Names each other event whose lessons do not add up to its duration.
    let differences: [Sentence]
    /// How many weeks its days make.
    let weeks: Int
    /// The type of every resource: `Class`, `Teacher`, `Room` …
    let resourceTypes: [String: String]

    /// A cycle of four weeks with fifteen lessons a day has 420.
    private static let mostTimes = 1000

    package enum Refused: Error, Equatable {
        case notXML(line: Int)
        case noSolution
        /// It has more times or lessons than any school.
        case tooLarge
        /// The solution names something that the instance does not have.
        case unknown(String)
    }

    /// Reads an archive.
    ///
    /// - Parameter solution: which of the archive's solutions, 0 for the first.
    package init(_ data: Data, solution: Int = 0) throws(Refused) {
        let reader = ArchiveReader()
        do throws(XMLReader.Unreadable) { try XMLReader.read(data, reader.handle) } catch { throw .notXML(line: error.line) }
        guard reader.solutions.indices.contains(solution) else { throw .noSolution }
        guard reader.times.count <= Self.mostTimes, reader.days.count <= Self.mostTimes else { throw .tooLarge }
        var (placements, unplaced): ([Placement], [String]) = ([], [])
        let cycle = DayCycle(days: reader.days.count)
        var bytes = 0
        for placed in reader.solutions[solution] {
            guard let event = reader.events[placed.event] else { throw .unknown(placed.event) }
            guard let time = placed.time else {
                unplaced.append(placed.event)
                continue
            }
            guard let first = reader.times.firstIndex(where: { $0.id == time }) else { throw .unknown(time) }
            for step in 0..<min(max(1, placed.duration), reader.times.count - first) {
                let slot = reader.times[first + step]
                guard slot.day == reader.times[first].day else { break }
                let index = reader.days.firstIndex(of: slot.day) ?? 0
                let day = cycle?.day(at: index) ?? (weekday: index + 1, weeks: .everyWeek)
                let number = reader.times[...(first + step)].count { $0.day == slot.day }
                let resources = event.resources + placed.resources
                bytes += FileTimetable.bytes(of: resources + [event.course])
                guard placements.count < FileTimetable.maximumLessons, resources.count <= 1000, bytes <= TableLimits.bytes else {
                    throw .tooLarge
                }
                placements.append(
                    Placement(
                        event: placed.event, course: event.course, dayNumber: day.weekday, number: number,
                        resources: resources, weeks: day.weeks))
            }
        }
        (self.placements, self.unplaced, weeks) = (placements, unplaced, cycle?.weeks ?? 1)
        resourceTypes = reader.resourceTypes
        let counts: [String: Int] = Dictionary(placements.map { ($0.event, 1) }, uniquingKeysWith: +)
        differences = Set(reader.events.keys).subtracting(unplaced).sorted().compactMap { id -> Sentence? in
            guard let stated = reader.events[id]?.duration, stated != counts[id] ?? 0 else { return nil }
            return FileTimetable.differingHours(of: id, stated: "\(stated)", placed: counts[id] ?? 0)
        }
    }
}

/// Collects the parts of an archive as the parser meets them.
private final class ArchiveReader {
    struct Event {
        var course = ""
        var duration = 1
        var resources: [String] = []
    }

    struct Placed {
        let event: String
        var duration = 1
        var time: String?
        var resources: [String] = []
    }

    private(set) var days: [String] = []
    private(set) var times: [(id: String, day: String)] = []
    private(set) var resourceTypes: [String: String] = [:]
    private(set) var events: [String: Event] = [:]
    private(set) var solutions: [[Placed]] = []

    private var path: [String] = []
    private var text = ""
    private var currentEvent: String?
    private var currentResource: String?

    func handle(_ event: XMLReader.Event) {
        switch event {
        case .begins(let element, let attributes): begin(element, attributes)
        case .text(let more): text += more
        case .ends(let element): end(element)
        }
    }

    private func begin(_ element: String, _ attributes: [String: String]) {
        path.append(element)
        text = ""
        let (id, reference) = (attributes["Id"], attributes["Reference"])
        let isSolution = path.contains("Solution")
        switch (element, id, reference) {
        case ("Solution", _, _): solutions.append([])
        case ("Day", let id?, _) where path.contains("TimeGroups"): days.append(id)
        case ("Time", let id?, _) where path.contains("Times"): times.append((id, ""))
        case ("Day", _, let reference?) where !times.isEmpty && path.contains("Time"): times[times.count - 1].day = reference
        case ("Resource", let id?, _) where !isSolution: currentResource = id
        case ("ResourceType", _, let reference?):
            if let currentResource { resourceTypes[currentResource] = reference }
        case ("Event", let id?, _) where !isSolution:
            currentEvent = id
            events[id] = Event()
        case ("Course", _, let reference?): edit { $0.course = reference }
        case ("Resource", _, let reference?):
            if isSolution { place { $0.resources.append(reference) } } else { edit { $0.resources.append(reference) } }
        case ("Event", _, let reference?) where isSolution:
            solutions[solutions.count - 1].append(
                Placed(event: reference, duration: events[reference]?.duration ?? 1))
        case ("Time", _, let reference?) where isSolution: place { $0.time = reference }
        default: break
        }
    }

    private func end(_ element: String) {
        let isSolution = path.contains("Solution")
        if element == "Duration", let duration = Int(text.trimmingCharacters(in: .whitespacesAndNewlines)) {
            if isSolution { place { $0.duration = duration } } else { edit { $0.duration = duration } }
        }
        if element == "Event", !isSolution { currentEvent = nil }
        if element == "Resource" { currentResource = nil }
        path.removeLast()
        text = ""
    }

    private func edit(_ change: (inout Event) -> Void) {
        if let currentEvent { change(&events[currentEvent, default: Event()]) }
    }

    private func place(_ change: (inout Placed) -> Void) {
        guard let solution = solutions.indices.last, let last = solutions[solution].indices.last else { return }
        change(&solutions[solution][last])
    }
}
