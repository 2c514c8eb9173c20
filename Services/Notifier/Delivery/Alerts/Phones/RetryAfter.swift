import Foundation

/// Reads `Retry-After` (RFC 9110, 10.2.3), which is a number of seconds or a date.
enum RetryAfter {
    /// The cap on the delay, which is the longest lifetime of a ping.
    static let longest: TimeInterval = 48 * 3600

    /// Nil when the field is absent or cannot be read.
    static func seconds(_ field: String?, at now: Date) -> TimeInterval? {
        guard let field else { return nil }
        let dates = DateFormatter()
        dates.locale = Locale(identifier: "en_US_POSIX")
        dates.timeZone = .gmt
        dates.dateFormat = "EEE, dd MMM yyyy HH:mm:ss 'GMT'"
        guard let seconds = TimeInterval(field) ?? dates.date(from: field)?.timeIntervalSince(now), !seconds.isNaN else { return nil }
        return min(max(0, seconds), longest)
    }
}
