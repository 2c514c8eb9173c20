import Foundation
import Kernel
import Web

extension OrderRules {
    /// Returns a day's ordering deadline as text: «9:00» if it is today, else «22 декабря, 9:00».
    func closing(of day: Day, in zone: SchoolZone, _ visit: Visit) -> String {
        let until = deadline(for: day, in: zone)
        let format = Format(visit.language, zone: zone)
        let closesOn = zone.day(of: until)
        return closesOn == zone.day(of: visit.now) ? format.time(until) : "\(format.date(closesOn)), \(format.time(until))"
    }

    /// Returns what `words` says of a day's deadline: once, or for each of these shifts if their deadlines differ.
    ///
    /// - Parameter words: This gets whether ordering is open, and the deadline as text.
    func sentence(
        on day: Day, shifts: Set<Int>, at now: Date, in zone: SchoolZone, _ visit: Visit, _ words: (Bool, String) -> String
    ) -> String {
        let all: [(shift: Int, text: String)] = (shifts.isEmpty ? [1] : shifts.sorted()).map { shift in
            let own: OrderRules = ofShift(shift)
            return (shift, words(own.isOpen(day, at: now, in: zone), own.closing(of: day, in: zone, visit)))
        }
        guard Set(all.map(\.text)).count > 1 else { return all[0].text }
        return all.map { visit.tr("Shift %@. %@.", $0.shift, $0.text) }.joined(separator: " ")
    }
}
