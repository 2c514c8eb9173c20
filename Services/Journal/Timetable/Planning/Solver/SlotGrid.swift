/// Lays the bells of all classes onto FET's grid of days and hours, which knows no clock.
///
/// Sets of bells share a band of hours if each lesson of one overlaps exactly the lesson of the other at the same hour. Any other set gets a
/// band of its own, and constraints keep a teacher or room out of two overlapping slots of different bands.
struct SlotGrid: Sendable {
    private typealias Band = [(bells: [SchoolWeek.Bell], offset: Int)]

    let weekdays: [Int]
    private(set) var width: Int = 1
    /// What is added to a lesson number to get its hour in the grid.
    private var offsets: [SchoolWeek.StudyDay: Int] = [:]

    init(_ classes: [SchoolWeek.SchoolClass]) {
        let days: [SchoolWeek.StudyDay] = classes.flatMap { $0.days + $0.extraDays }
        weekdays = Set(days.map(\.weekday)).sorted()
        for weekday in weekdays {
            let own: [SchoolWeek.StudyDay] = days.filter { $0.weekday == weekday }
            var bands: [Band] = []
            for bells in own.map(\.bells).withoutRepeats.sorted(by: { $0.first?.starts ?? 0 < $1.first?.starts ?? 0 }) {
                let fits: [(Int, Int)] = bands.indices.compactMap { band in Self.offset(of: bells, in: bands[band]).map { (band, $0) } }
                if let (band, offset) = fits.first { bands[band].append((bells, offset)) } else { bands.append([(bells, 0)]) }
            }
            var used: Int = 0
            for band in bands {
                let hours: [Int] = band.flatMap { member in member.bells.map { $0.number + member.offset } }
                guard let first = hours.min(), let last = hours.max() else { continue }
                for member in band {
                    for day in own where day.bells == member.bells { offsets[day] = used - first + member.offset }
                }
                used += last - first + 1
            }
            width = max(width, used)
        }
    }

    /// Returns the slot of each hour of a class.
    func slots(of schoolClass: SchoolWeek.SchoolClass) -> [SchoolWeek.Hour: Int] {
        var found: [SchoolWeek.Hour: Int] = [:]
        for day in schoolClass.days + schoolClass.extraDays {
            guard let row = weekdays.firstIndex(of: day.weekday), let offset = offsets[day] else { continue }
            for bell in day.bells { found[SchoolWeek.Hour(weekday: day.weekday, number: bell.number)] = row * width + offset + bell.number }
        }
        return found
    }

    func weekday(of slot: Int) -> Int { weekdays[slot / width] }

    /// Returns some slots day by day, in ascending order. No day is empty.
    func days(of slots: some Sequence<Int>) -> [[Int]] {
        Dictionary(grouping: slots.sorted()) { $0 / width }.values.sorted { $0[0] < $1[0] }
    }

    private static func offset(of bells: [SchoolWeek.Bell], in band: Band) -> Int? {
        var overlapping: Set<Int> = []
        var apart: Set<Int> = []
        for member in band {
            for other in member.bells {
                for bell in bells {
                    let offset: Int = member.offset + other.number - bell.number
                    if bell.starts < other.ends, other.starts < bell.ends { overlapping.insert(offset) } else { apart.insert(offset) }
                }
            }
        }
        return overlapping.count == 1 ? overlapping.subtracting(apart).first : nil
    }
}
