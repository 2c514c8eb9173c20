import CPango

struct Font: Hashable {
    /// In points.
    let size: Double
    var isBold = false

    var lineHeight: Double { size * 1.25 }
}

/// Measures text and breaks it into lines, by Pango. It keeps what it has shaped, so it serves one paper and one thread.
final class Typesetter {
    private struct Shaped: Hashable {
        let text: String
        let font: Font
    }

    private let context: OpaquePointer
    private var layouts: [Shaped: (layout: OpaquePointer, width: Double)] = [:]
    private var descriptions: [Font: OpaquePointer] = [:]

    init(fonts: UnsafeMutablePointer<PangoFontMap>) {
        context = pango_font_map_create_context(fonts)
        // Paper has no pixels to round to.
        let options = cairo_font_options_create()
        cairo_font_options_set_hint_metrics(options, CAIRO_HINT_METRICS_OFF)
        cairo_font_options_set_hint_style(options, CAIRO_HINT_STYLE_NONE)
        pango_cairo_context_set_font_options(context, options)
        cairo_font_options_destroy(options)
        pango_context_set_round_glyph_positions(context, 0)
    }

    deinit {
        for shaped in layouts.values { g_object_unref(UnsafeMutableRawPointer(shaped.layout)) }
        for description in descriptions.values { pango_font_description_free(description) }
        g_object_unref(UnsafeMutableRawPointer(context))
    }

    /// Returns the width of a text's longest line, without wrapping.
    func width(of text: String, _ font: Font) -> Double { text.isEmpty ? 0 : shaped(text, font).width }

    /// Wraps a text to a width, breaking between words and inside a word that is too long.
    func lines(of text: String, _ font: Font, within width: Double) -> [String] {
        guard !text.isEmpty else { return [] }
        if self.width(of: text, font) <= width + 0.01, pango_layout_get_line_count(layout(of: text, font)) == 1 { return [text] }
        let wrapped = newLayout(text, font)
        defer { g_object_unref(UnsafeMutableRawPointer(wrapped)) }
        pango_layout_set_wrap(wrapped, PANGO_WRAP_WORD_CHAR)
        pango_layout_set_width(wrapped, Int32(max(width, font.size) * Double(PANGO_SCALE)))
        let bytes = Array(Self.printable(text).utf8)
        var lines: [String] = []
        var link = pango_layout_get_lines_readonly(wrapped)
        while let this = link {
            let line = this.pointee.data.assumingMemoryBound(to: PangoLayoutLine.self).pointee
            var piece = bytes[Int(line.start_index)..<Int(line.start_index + line.length)]
            while piece.last == UInt8(ascii: " ") { piece.removeLast() }
            lines.append(String(decoding: piece, as: UTF8.self))
            link = this.pointee.next
        }
        return lines
    }

    func layout(of text: String, _ font: Font) -> OpaquePointer { shaped(text, font).layout }

    private func shaped(_ text: String, _ font: Font) -> (layout: OpaquePointer, width: Double) {
        let key = Shaped(text: text, font: font)
        if let known = layouts[key] { return known }
        let layout = newLayout(text, font)
        var width: Int32 = 0
        pango_layout_get_size(layout, &width, nil)
        let made = (layout, Double(width) / Double(PANGO_SCALE))
        layouts[key] = made
        return made
    }

    private func newLayout(_ text: String, _ font: Font) -> OpaquePointer {
        let layout: OpaquePointer = pango_layout_new(context)
        pango_layout_set_font_description(layout, description(of: font))
        pango_layout_set_text(layout, Self.printable(text), -1)
        return layout
    }

    private func description(of font: Font) -> OpaquePointer {
        if let known = descriptions[font] { return known }
        let description: OpaquePointer = pango_font_description_new()
        pango_font_description_set_family(description, "PT Sans,sans-serif")
        pango_font_description_set_weight(description, font.isBold ? PANGO_WEIGHT_BOLD : PANGO_WEIGHT_NORMAL)
        pango_font_description_set_absolute_size(description, font.size * Double(PANGO_SCALE))
        descriptions[font] = description
        return description
    }

    /// Replaces with spaces the control characters other than line ends, and noncharacters, which a PDF cannot hold.
    static func printable(_ text: String) -> String {
        func isUnfit(_ sign: Unicode.Scalar) -> Bool {
            (sign.value < 32 && sign != "\n" && sign != "\r") || (sign.value >= 0xFDD0 && sign.properties.isNoncharacterCodePoint)
        }
        guard text.unicodeScalars.contains(where: isUnfit) else { return text }
        return String(String.UnicodeScalarView(text.unicodeScalars.map { isUnfit($0) ? " " : $0 }))
    }
}
