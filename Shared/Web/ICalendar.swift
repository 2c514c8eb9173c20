public import Foundation
public import Kernel

/// A calendar as programs exchange it (RFC 5545), as far as a school needs it.
public struct ICalendar: Sendable {
    public struct Event: Sendable, Equatable {
        public enum Time: Sendable, Equatable {
            case from(Date, to: Date)
            /// Whole days, the last one included.
            case days(Day, Day)
        }

        /// The event's `UID`, which stays the same in every export.
        public let id: String
        let time: Time
        let title: String
        let place: String?
        let words: String?
        let isCancelled: Bool
        /// The event's `SEQUENCE`. A calendar program replaces its copy only when this number has grown.
        public var changes: Int
        /// Its `LAST-MODIFIED`, by which some calendar programs go instead.
        public var changedAt: Date?

        public init(
            id: String, time: Time, title: String, place: String? = nil, words: String? = nil, isCancelled: Bool = false, changes: Int = 0,
            changedAt: Date? = nil
        ) {
            self.id = id
            self.time = time
            self.title = title
            self.place = place
            self.words = words
            self.isCancelled = isCancelled
            self.changes = changes
            self.changedAt = changedAt
        }

        /// Everything that a calendar shows of the event, as one text. When it differs from the last time, ``changes`` must grow.
        public var content: String { ICalendar.details(of: self).joined(separator: "\n") + (isCancelled ? "\nSTATUS:CANCELLED" : "") }
    }

    let name: String
    let events: [Event]

    public init(name: String, events: [Event]) {
        self.name = name
        self.events = events
    }

    /// - Parameter now: when it is written, which every event has to say.
    public func text(at now: Date) -> String {
        var lines = [
            "BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Zvonok//Cabinet//RU", "CALSCALE:GREGORIAN", "METHOD:PUBLISH",
            "X-WR-CALNAME:\(Self.escaped(name))", "REFRESH-INTERVAL;VALUE=DURATION:PT2H", "X-PUBLISHED-TTL:PT2H",
        ]
        for event in events {
            lines += ["BEGIN:VEVENT", "UID:\(event.id)@zvonok", "DTSTAMP:\(Self.moment(now))"]
            lines += Self.details(of: event)
            if event.changes > 0 { lines.append("SEQUENCE:\(event.changes)") }
            if let changedAt = event.changedAt { lines.append("LAST-MODIFIED:\(Self.moment(changedAt))") }
            if event.isCancelled { lines.append("STATUS:CANCELLED") }
            lines.append("END:VEVENT")
        }
        lines.append("END:VCALENDAR")
        return lines.map { Self.folded($0) + "\r\n" }.joined()
    }

    /// The lines for an event's time, title, place and description.
    private static func details(of event: Event) -> [String] {
        var lines: [String] = []
        switch event.time {
        case .from(let start, let end): lines += ["DTSTART:\(Self.moment(start))", "DTEND:\(Self.moment(end))"]
        // The end of a whole day is the day after it; such a day keeps nobody busy.
        case .days(let first, let last):
            lines += ["DTSTART;VALUE=DATE:\(Self.day(first))", "DTEND;VALUE=DATE:\(Self.day(last + 1))", "TRANSP:TRANSPARENT"]
        }
        lines.append("SUMMARY:\(Self.escaped(event.title))")
        if let place = event.place { lines.append("LOCATION:\(Self.escaped(place))") }
        if let words = event.words { lines.append("DESCRIPTION:\(Self.escaped(words))") }
        return lines
    }

    private static func day(_ day: Day) -> String { day.iso.replacing("-", with: "") }

    /// `20261120T053000Z`.
    private static func moment(_ date: Date) -> String {
        let utc = SchoolZone("UTC") ?? .moscow
        let seconds = (Int(date.timeIntervalSince1970.rounded(.down)) % 60 + 60) % 60
        let time = utc.timeOfDay(of: date).iso.replacing(":", with: "") + (seconds < 10 ? "0" : "") + "\(seconds)"
        return day(utc.day(of: date)) + "T" + time + "Z"
    }

    /// Escapes a text scalar by scalar: a comma with an accent is another `Character`, but still a comma to a parser.
    private static func escaped(_ text: String) -> String {
        var escaped = ""
        var isAfterReturn = false
        for sign in text.unicodeScalars {
            switch sign {
            case "\\", ";", ",": escaped += "\\" + String(sign)
            case "\n" where isAfterReturn: break
            case "\r", "\n": escaped += "\\n"
            // The standard has no way to write them.
            case _ where sign.properties.generalCategory == .control && sign != "\t": break
            default: escaped.unicodeScalars.append(sign)
            }
            isAfterReturn = sign == "\r"
        }
        return escaped
    }

    /// Folds a line at 75 bytes, continuing after a space and never splitting a character's bytes.
    private static func folded(_ line: String) -> String {
        var text = ""
        var length = 0
        for letter in line.unicodeScalars {
            let size = String(letter).utf8.count
            if length + size > 75 {
                text += "\r\n "
                length = 1
            }
            text.unicodeScalars.append(letter)
            length += size
        }
        return text
    }
}
