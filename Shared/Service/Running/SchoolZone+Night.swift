import Foundation
import Kernel

extension SchoolZone {
    /// The last night whose work has become due at a moment, named by its day. Nightly work is due at 02:00.
    public func night(at moment: Date) -> Day { day(of: moment - 2 * 3600) }
}
