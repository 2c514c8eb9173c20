import Web

/// Shares as bars: a group of bars for each label, and in it one for each series.
package struct ReportChart: Sendable, Equatable {
    struct Group: Sendable, Equatable {
        let label: String
        /// The bars' values in hundredths of a per cent, one for each series; nil where there is no bar.
        let values: [Int?]
        let address: String?

        init(_ label: String, values: [Int?], address: String? = nil) {
            self.label = label
            self.values = values
            self.address = address
        }
    }

    let title: String
    let series: [String]
    let groups: [Group]
    /// The top of the chart's scale, in hundredths of a per cent.
    let top: Int

    init(_ title: String, series: [String], groups: [Group], top: Int = 10000) {
        self.title = title
        self.series = series
        self.groups = groups
        self.top = max(top, 1)
    }
}

/// The geometry of a chart, for the partial `reports/chart`.
///
/// Horizontal positions are in per cent of the width, so letters keep their size on any screen.
struct ChartDrawing: Encodable, Sendable, Equatable {
    struct Bar: Encodable, Sendable, Equatable {
        let x: String
        let y: Int
        let width: String
        let height: Int
        let shade: Int
        let words: String
    }

    struct Group: Encodable, Sendable, Equatable {
        let label: String
        let address: String?
        let middle: String
        /// Whether the group's label is drawn; with many groups only some have room.
        let isLabelled: Bool
        let bars: [Bar]
        let values: [String]
    }

    struct Level: Encodable, Sendable, Equatable {
        let y: Int
        let label: String
    }

    struct Series: Encodable, Sendable, Equatable {
        let name: String
        let shade: Int
    }

    /// The y of the bars' base in pixels from the top; the template has the same value.
    private static let baseline = 170
    private static let tallest = 150
    /// The left margin for the scale's numbers, in per cent of the width.
    private static let margin = 10.0
    private static let shades = 4
    private static let labelLetters = 36

    let title: String
    let series: [Series]
    let levels: [Level]
    let groups: [Group]

    /// Nil where there is nothing to draw.
    init?(_ chart: ReportChart, _ visit: Visit) {
        guard !chart.series.isEmpty, chart.groups.contains(where: { $0.values.contains { $0 != nil } }) else { return nil }
        func height(_ value: Int) -> Int { min(max(value, 0), chart.top) * Self.tallest / chart.top }
        func percent(_ across: Double) -> String { "\((across * 100).rounded() / 100)%" }
        func words(_ value: Int?) -> String { value.map { Average.text(hundredths: max($0, 0), visit.language) + "\u{a0}%" } ?? "—" }
        // The last series is the darkest.
        func shade(_ index: Int) -> Int { Self.shades - (chart.series.count - 1 - index) % Self.shades }
        let room = (100 - Self.margin) / Double(chart.groups.count)
        let width = min(room * 0.8 / Double(chart.series.count), 8)
        let letters = chart.groups.reduce(0) { $0 + $1.label.count + 1 }
        let every = max(1, (letters + Self.labelLetters - 1) / Self.labelLetters)
        title = chart.title
        series = chart.series.enumerated().map { Series(name: $1, shade: shade($0)) }
        levels = [0, chart.top / 2, chart.top].map { value in
            Level(y: Self.baseline - height(value), label: value % 100 == 0 ? "\(value / 100)\u{a0}%" : words(value))
        }
        groups = chart.groups.enumerated().map { place, group in
            let middle = Self.margin + room * (Double(place) + 0.5)
            let left = middle - width * Double(chart.series.count) / 2
            let bars = zip(chart.series.indices, group.values).compactMap { index, value -> Bar? in
                guard let value else { return nil }
                // A share of 0 is a line, unlike none at all.
                let tall = max(height(value), 1)
                return Bar(
                    x: percent(left + width * Double(index)), y: Self.baseline - tall, width: percent(width * 0.9), height: tall,
                    shade: shade(index), words: "\(group.label), \(chart.series[index]): \(words(value))")
            }
            return Group(
                label: group.label, address: group.address, middle: percent(middle), isLabelled: place % every == 0, bars: bars,
                values: group.values.map(words))
        }
    }
}
