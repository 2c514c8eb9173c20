import Foundation
import Kernel
import Web

/// The sum of some schools' counts, in which an unknown figure takes no part (CT-2).
struct AttendanceSum: Sendable, Equatable {
    /// A school's number of ill pupils is hidden from 1 up to this number (CT-1).
    private static let mostHidden: Int = 4

    /// The number of schools, and of those among them whose calendar and attendance are known.
    private(set) var schools: Int = 0
    private(set) var withCalendar: Int = 0
    private(set) var withAttendance: Int = 0
    private(set) var free: Int = 0
    private(set) var expected: Int = 0
    private(set) var recorded: Int = 0
    private(set) var present: Int = 0
    /// The expected pupils whom the schools with a known attendance have not recorded yet.
    private(set) var unrecorded: Int = 0
    /// The bounds of the number of ill pupils. The exact sum would give a hidden number away by subtraction, so it is never formed.
    private(set) var leastIll: Int = 0
    private(set) var mostIll: Int = 0
    /// The pupils of the schools whose attendance is known.
    private(set) var illAmong: Int = 0
    private(set) var classesAtHome: Int = 0

    /// - Parameter counts: one for each school; nil for a school that has not been counted.
    init(_ counts: [AttendanceCount?]) {
        schools = counts.count
        for case let count? in counts {
            guard let pupils = count.pupils else { continue }
            withCalendar += 1
            if count.isFree { free += 1 }
            expected += count.expected
            classesAtHome += count.classesAtHome
            // If a sick note alone brought a school into the sum, the share would be taken only among the schools with ill pupils.
            guard count.isAttendanceKnown else { continue }
            withAttendance += 1
            recorded += count.recorded
            present += count.present
            unrecorded += count.expected - count.recorded
            let isHidden: Bool = (1...Self.mostHidden).contains(count.ill)
            leastIll += isHidden ? 1 : count.ill
            mostIll += isHidden ? Self.mostHidden : count.ill
            illAmong += pupils
        }
    }

    var isFree: Bool { schools > 0 && free == schools }
    /// Whether the known attendance says anything: schools at which nobody is expected do not make up for those without data.
    var hasAttendance: Bool { recorded > 0 || withAttendance == schools && schools > 0 }
    var hasIllness: Bool { illAmong > 0 }

    /// The share of the recorded pupils who have come, in tenths of a per cent.
    var presentShare: Int? { Self.share(present, of: recorded) }
    /// The least share of the pupils who are ill, in tenths of a per cent.
    var illShare: Int? { Self.share(leastIll, of: illAmong) }

    private static func share(_ part: Int, of whole: Int) -> Int? { whole == 0 ? nil : (part * 2000 + whole) / (2 * whole) }

    /// Returns «46», «меньше 5», or the bounds of a sum that includes hidden numbers.
    func illWords(_ visit: Visit) -> String {
        if leastIll == mostIll { return "\(leastIll)" }
        return mostIll == Self.mostHidden ? visit.tr("fewer than 5") : "\(leastIll)–\(mostIll)"
    }

    /// Returns «372 из 400, 93,0 %»; nil if nobody is recorded.
    func presentWords(_ visit: Visit) -> String? {
        presentShare.map { share in
            let percent: String = "\(share / 10)\(visit.language == .russian ? "," : ".")\(share % 10)\u{a0}%"
            return visit.tr("%@ of %@", present, recorded) + ", " + percent
        }
    }
}
