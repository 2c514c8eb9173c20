import Foundation
import Kernel
import Web

/// A bar chart of a child's meals in a week: a day's bar shows its energy, split into protein, fat and carbohydrates.
///
/// It only turns numbers into SVG. Horizontal positions are in percent and vertical ones in pixels, so that text keeps
/// its size at any page width.
struct WeekOfFood: Sendable, Equatable {
    struct OfDay: Sendable, Equatable {
        let day: Day
        var kilocalories = 0.0
        var protein = 0.0
        var fat = 0.0
        var carbohydrates = 0.0

        init(_ day: Day, _ meals: [PublishedMeal]) {
            self.day = day
            for dish in meals.flatMap(\.dishes) {
                kilocalories += dish.kilocalories ?? 0
                protein += dish.protein ?? 0
                fat += dish.fat ?? 0
                carbohydrates += dish.carbohydrates ?? 0
            }
        }

        /// Each nutrient's CSS class and energy: 9 kcal per gram of fat, 4 per gram of protein or carbohydrates.
        fileprivate var sources: [(name: String, energy: Double)] {
            [("m-own", protein * 4), ("m-lunch", fat * 9), ("m-bal", carbohydrates * 4)]
        }
    }

    let days: [OfDay]

    /// Nil if no dish of the week has nutrition figures.
    init?(_ days: [OfDay]) {
        guard days.contains(where: { $0.kilocalories > 0 }) else { return nil }
        self.days = days
    }

    /// The chart's texts, in the user's language.
    struct Words {
        let title: String
        /// Returns a day's short weekday name, such as «Пн».
        let weekday: (Day) -> String
        /// Describes a day's bar in a sentence, for screen readers.
        let sentence: (OfDay) -> String
    }

    private static let top = 20.0
    private static let bottom = 110.0

    /// The whole `svg` element.
    ///
    /// - Parameter id: unique on the page.
    func svg(id: String, today: Day, _ words: Words) -> String {
        let said = days.filter { $0.kilocalories > 0 }.map(words.sentence).joined(separator: " ")
        var drawing = """
            <svg role="img" aria-labelledby="\(id)-title \(id)-words" xmlns="http://www.w3.org/2000/svg">\
            <title id="\(id)-title">\(words.title.htmlEscaped)</title><desc id="\(id)-words">\(said.htmlEscaped)</desc>\
            <line class="m-axis" x1="0" x2="100%" y1="\(Self.px(Self.bottom))" y2="\(Self.px(Self.bottom))"/>
            """
        let most = days.map(\.kilocalories).max() ?? 1
        let column = 100 / Double(days.count)
        for (place, day) in days.enumerated() {
            let middle = Self.px((Double(place) + 0.5) * column)
            drawing +=
                #"<text class="\#(day.day == today ? "dl-time m-mid" : "m-t m-mid")" x="\#(middle)%" y="130">\#(words.weekday(day.day).htmlEscaped)</text>"#
            guard day.kilocalories > 0 else { continue }
            let height = day.kilocalories / most * (Self.bottom - Self.top)
            let x = Self.px((Double(place) + 0.2) * column)
            let all = day.sources.reduce(0) { $0 + $1.energy }
            // A menu may know the energy alone.
            let parts = all > 0 ? day.sources.map { ($0.name, $0.energy / all) } : [("m-bal", 1)]
            var y = Self.bottom
            for (name, share) in parts where share > 0 {
                y -= share * height
                drawing += """
                    <rect class="\(name)" x="\(x)%" width="\(Self.px(column * 0.6))%" y="\(Self.px(y))" height="\(Self.px(share * height))"/>
                    """
            }
            drawing +=
                #"<text class="m-t m-mid" x="\#(middle)%" y="\#(Self.px(Self.bottom - height - 6))">\#(Int(day.kilocalories.rounded()))</text>"#
        }
        return drawing + "</svg>"
    }

    /// Formats a number with at most one decimal, with a point whatever the locale.
    private static func px(_ value: Double) -> String {
        let tenths = Int((value * 10).rounded())
        return tenths % 10 == 0 ? "\(tenths / 10)" : "\(tenths / 10).\(tenths % 10)"
    }
}

extension WeekOfFood {
    /// Returns the chart as SVG, with texts in the user's language.
    func svg(id: String, _ visit: Visit) -> String {
        svg(
            id: id, today: visit.today,
            Words(
                title: visit.tr("Calories in this week's meals, kcal"),
                weekday: { visit.format.shortWeekday($0.weekday).capitalized },
                sentence: { day in
                    visit.tr(
                        "%@: %@ kcal, protein %@ g, fat %@ g, carbohydrates %@ g.", visit.format.weekdayTitle(day.day),
                        Int(day.kilocalories.rounded()), Int(day.protein.rounded()), Int(day.fat.rounded()),
                        Int(day.carbohydrates.rounded()))
                }))
    }
}
