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
}
