import CPango
import Dispatch
import Executors
import Foundation

/// Draws sheets into a PDF, by cairo. A book takes seconds, so it works on a thread of its own, one paper at a time.
actor Press {
    static let shared = Press()

    private let executor = QueueExecutor(label: "paper")
    /// The font map, cached because finding the fonts takes longer than drawing a sheet.
    private lazy var fonts: UnsafeMutablePointer<PangoFontMap> = pango_cairo_font_map_new()

    nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

    private final class Output {
        var bytes = Data()
    }

    /// - Throws: `PaperFailed` with the library's words; `CancellationError` when nobody waits for it any more.
    func pdf(of paper: Paper, _ words: PaperWords) throws -> Data {
        try pdf(titled: paper.title) { Pagination(paper: paper, type: $0, words: words).sheets }
    }

    /// Draws the sheets that `layout` sets.
    func pdf(titled title: String, layout: @Sendable (Typesetter) -> [Sheet]) throws -> Data {
        try Task.checkCancellation()
        let type = Typesetter(fonts: fonts)
        let sheets = layout(type)
        let output = Output()
        let write: cairo_write_func_t = { target, bytes, count in
            guard let target, let bytes else { return CAIRO_STATUS_WRITE_ERROR }
            Unmanaged<Output>.fromOpaque(target).takeUnretainedValue().bytes.append(bytes, count: Int(count))
            return CAIRO_STATUS_SUCCESS
        }
        let surface = cairo_pdf_surface_create_for_stream(write, Unmanaged.passUnretained(output).toOpaque(), 1, 1)
        defer { cairo_surface_destroy(surface) }
        cairo_pdf_surface_set_metadata(surface, CAIRO_PDF_METADATA_TITLE, Typesetter.printable(title))
        let canvas = cairo_create(surface)
        for sheet in sheets {
            cairo_pdf_surface_set_size(surface, sheet.width, sheet.height)
            draw(sheet, on: canvas, type)
            cairo_show_page(canvas)
        }
        let drawn = cairo_status(canvas)
        cairo_destroy(canvas)
        cairo_surface_finish(surface)
        if let failure = [drawn, cairo_surface_status(surface)].first(where: { $0 != CAIRO_STATUS_SUCCESS }) {
            throw PaperFailed(reason: String(cString: cairo_status_to_string(failure)))
        }
        return output.bytes
    }

    private func draw(_ sheet: Sheet, on canvas: OpaquePointer?, _ type: Typesetter) {
        for case .shade(let box) in sheet.drawings { cairo_rectangle(canvas, box.x, box.y, box.width, box.height) }
        cairo_set_source_rgb(canvas, 0.93, 0.93, 0.93)
        cairo_fill(canvas)
        for case .frame(let box) in sheet.drawings { cairo_rectangle(canvas, box.x, box.y, box.width, box.height) }
        cairo_set_source_rgb(canvas, 0.35, 0.35, 0.35)
        cairo_set_line_width(canvas, 0.4)
        cairo_stroke(canvas)
        cairo_set_source_rgb(canvas, 0, 0, 0)
        for case .text(let text, let font, let x, let y, let isTurned) in sheet.drawings where !text.isEmpty {
            cairo_identity_matrix(canvas)
            cairo_translate(canvas, x, y)
            if isTurned { cairo_rotate(canvas, -.pi / 2) }
            // By the baseline, which a sign from another font does not move.
            cairo_move_to(canvas, 0, font.size * 0.97)
            pango_cairo_show_layout_line(canvas, pango_layout_get_line_readonly(type.layout(of: text, font), 0))
        }
        cairo_identity_matrix(canvas)
        cairo_new_path(canvas)
    }
}

/// The library could not draw the paper.
struct PaperFailed: Error {
    let reason: String
}
