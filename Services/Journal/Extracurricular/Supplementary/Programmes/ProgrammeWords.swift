import Foundation
import Kernel
import Web

/// Formats the details of programmes and their groups for families' pages.
enum ProgrammeWords {
    /// Returns a range of ages as text: `7–10 лет`.
    static func ages(_ ages: ClosedRange<Int>, _ visit: Visit) -> String {
        let last = visit.trn(ages.upperBound, "%d year old", "%d years old")
        return ages.count == 1 ? last : "\(ages.lowerBound)–\(last)"
    }

    /// Returns why an age is outside the range, such as `с 7 лет` (DO-3); nil when it is inside.
    static func unsuitable(_ ages: ClosedRange<Int>, age: Int, _ visit: Visit) -> String? {
        if age < ages.lowerBound { return visit.tr("from the age of %@", ages.lowerBound) }
        return age > ages.upperBound ? visit.tr("up to the age of %@", ages.upperBound) : nil
    }

    /// Returns the programme's price as text: `12 000 ₽ за весь период`.
    static func price(_ programme: Programme, _ visit: Visit) -> String {
        let sum = visit.format.money(programme.price)
        return switch programme.payment {
        case .free: visit.tr("Free of charge")
        case .paid: visit.tr("%@ for the whole period", sum)
        case .certificate: visit.tr("%@ for the whole period, paid by the certificate", sum)
        }
    }

    static func places(_ free: Int, _ visit: Visit) -> String {
        free == 0 ? visit.tr("no free places") : visit.trn(free, "%d free place", "%d free places")
    }

    /// Returns weekly times as text, joining days with the same hours: `вторник, четверг 16:00–17:30`.
    static func times(_ times: [ProgrammeGroup.Time], _ visit: Visit) -> String {
        var parts: [(hours: String, days: [String])] = []
        for time in times {
            let hours = "\(time.starts.text)–\(time.ends.text)"
            let day = visit.format.weekday(number: time.weekday)
            if let place = parts.firstIndex(where: { $0.hours == hours }) {
                parts[place].days.append(day)
            } else {
                parts.append((hours, [day]))
            }
        }
        return parts.map { "\($0.days.joined(separator: ", ")) \($0.hours)" }.joined(separator: "; ")
    }

    /// Returns the group's period (`1 сентября 2026 – 31 мая 2027`), without years if it lies in the current year.
    static func period(_ group: ProgrammeGroup, _ visit: Visit) -> String {
        let year = group.starts.year == group.ends.year && group.ends.year == visit.today.year ? visit.today.year : 0
        return "\(visit.format.date(group.starts, thisYear: year)) – \(visit.format.date(group.ends, thisYear: year))"
    }

    /// Returns a distance as text: `1,4 км`.
    static func distance(_ kilometres: Double, _ visit: Visit) -> String {
        let tenths = Int((kilometres * 10).rounded())
        let point = visit.language == .russian ? "," : "."
        return visit.tr("%@ km", tenths >= 100 || tenths % 10 == 0 ? "\((tenths + 5) / 10)" : "\(tenths / 10)\(point)\(tenths % 10)")
    }
}
